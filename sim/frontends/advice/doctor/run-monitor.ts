/** Observes a run: leaders, copies of committed entries, faults and dropped messages. */
import type { EventRecord, FaultAction, Observation } from '../../../engine/index.ts';
import type { SendRecord, World, WorldView } from '../../../engine/index.ts';
import type { RunObserver } from '../../../trace/index.ts';
import { familyOf } from '../../../faults/index.ts';
import { partitionKinds } from './families.ts';

/** Two nodes that acted as leader at the same time. */
export interface Overlap {
  readonly old: string;
  readonly oldEpoch: number;
  readonly fresh: string;
  readonly freshEpoch: number;
  /** The time until the old leader stepped down, in milliseconds, or null if it never did. */
  endedAfterMs: number | null;
  readonly sinceMs: number;
}

export class RunMonitor implements RunObserver {
  readonly overlaps: Overlap[] = [];
  /** Two leaders in the same epoch. */
  sameEpoch: Overlap | null = null;
  /** Whether any node ever became leader. */
  hadLeader = false;
  /**
   * The smallest number of nodes that held a log position when it was first known to be decided.
   */
  fewestCopies = Infinity;
  decided = 0;
  /**
   * True if only some nodes vote. `fewestCopies` then cannot be compared with a majority of all.
   */
  hasElectorates = false;
  readonly faults = new Map<string, number>();
  /** The number of messages that partitions dropped. */
  partitionDrops = 0;
  lastFaultMs = 0;
  /** Nodes that have been Byzantine. */
  readonly byzantine = new Set<string>();
  /** The largest number of nodes that were down or paused at once. */
  mostDown = 0;
  /** Nodes that lost their disks. */
  readonly wiped = new Set<string>();
  private world: World | null = null;
  private readonly leading = new Map<number, number>();
  private readonly lengths = new Map<number, number>();

  begin(world: World): void {
    this.world = world;
    for (let node = 0; node < world.nodes.length; node++) this.look(world, node);
  }

  afterEvent(world: WorldView, { event: { actor } }: EventRecord): void {
    if (actor >= 0 && actor < world.nodes.length) this.look(world, actor);
    else if (actor < 0) world.nodes.forEach((_, node) => this.look(world, node));
  }

  onSend({ dropped }: SendRecord): void {
    if (dropped?.startsWith('cut: ') === true) this.partitionDrops++;
  }

  onFault(done: FaultAction): void {
    const { kind, nodes, message } = done;
    this.faults.set(kind, (this.faults.get(kind) ?? 0) + 1);
    // A node stays Byzantine until it is healed, so a single lie is not a new fault.
    if (kind !== 'lie') this.lastFaultMs = (this.world?.now ?? 0) / 1000;
    const stopped = this.world?.nodes.filter(({ status }) => status !== 'up').length ?? 0;
    this.mostDown = Math.max(this.mostDown, stopped);
    if ('skipped' in done) return;
    const sender = typeof message === 'string' ? /<-(n\d+)\b/.exec(message)?.slice(1) : [];
    const named = Array.isArray(nodes) ? nodes.map(String) : (sender ?? []);
    for (const node of named) {
      if (familyOf(kind) === 'liars') this.byzantine.add(node);
      if (kind === 'wipe') this.wiped.add(node);
    }
  }

  /** The number of partitions. */
  get partitionCount(): number {
    return partitionKinds.reduce((sum, kind) => sum + (this.faults.get(kind) ?? 0), 0);
  }

  /** Nodes that were down when the run ended. */
  get stayedDown(): string[] {
    const { nodes = [], nodeIds = [] } = this.world ?? {};
    return nodes.flatMap(({ status }, node) => (status === 'down' ? [nodeIds[node] ?? ''] : []));
  }

  /** The nodes' ids. Programs are not named n1, n2, … */
  get nodeIds(): readonly string[] {
    return this.world?.nodeIds ?? [];
  }

  private look(world: WorldView, node: number): void {
    const { state, status } = world.nodes[node] as WorldView['nodes'][number];
    const observed = state === null || status === 'down' ? null : world.protocol.observe(state);
    this.lookAtLead(world, node, observed);
    if (observed !== null) this.lookAtLog(node, observed);
  }

  private lookAtLead(world: WorldView, node: number, observed: Observation | null): void {
    const epoch = observed?.leads === true ? observed.epoch : null;
    const before = this.leading.get(node);
    if (epoch === (before ?? null)) return;
    const nowMs = world.now / 1000;
    const name = world.nodeIds[node] as string;
    for (const overlap of this.overlaps) {
      if (overlap.old !== name || overlap.endedAfterMs !== null) continue;
      overlap.endedAfterMs = nowMs - overlap.sinceMs;
    }
    this.leading.delete(node);
    if (epoch === null) return;
    this.hadLeader = true;
    for (const [other, otherEpoch] of this.leading) {
      const old = world.nodeIds[other] as string;
      const isOlder = otherEpoch <= epoch;
      const [a, b] = isOlder ? [old, name] : [name, old];
      const [aEpoch, bEpoch] = isOlder ? [otherEpoch, epoch] : [epoch, otherEpoch];
      const overlap: Overlap = {
        old: a,
        oldEpoch: aEpoch,
        fresh: b,
        freshEpoch: bEpoch,
        endedAfterMs: null,
        sinceMs: nowMs,
      };
      this.overlaps.push(overlap);
      if (epoch === otherEpoch) this.sameEpoch ??= overlap;
    }
    this.leading.set(node, epoch);
  }

  /**
   * Counts each node with the longest log that it ever had, because losing entries is a different
   * bug.
   */
  private lookAtLog(node: number, { log, decided, electorates }: Observation): void {
    const all = this.world?.nodes.length ?? 0;
    if (electorates !== undefined) {
      this.hasElectorates ||= electorates.some((voters) => voters.length !== all);
    }
    if (log === null) return;
    this.lengths.set(node, Math.max(log.lastIndex, this.lengths.get(node) ?? 0));
    if (decided <= this.decided) return;
    this.decided = decided;
    const copies = [...this.lengths.values()].filter((length) => length >= decided).length;
    this.fewestCopies = Math.min(this.fewestCopies, copies);
  }
}

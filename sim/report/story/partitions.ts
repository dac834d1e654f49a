/** Tracks network partitions: which nodes can reach each other, and what each side committed. */
import { foldNames } from '../../support/values/index.ts';
import type { FaultAction, Observation, World } from '../../engine/index.ts';
import { activePartitions, decidersOf, list, type Fault } from '../../faults/index.ts';
import type { Decided, Entries } from './entries.ts';
import type { Leader } from './elections.ts';
import { count, LARGE, namedEpoch, ranges } from './format.ts';
import { apartText, isPartitionChange, namesOf, networkAfter, overlapText } from './sides.ts';

/** A node as the story sees it; null while it is down. */
export type Seen = Observation | null;

interface Side {
  readonly nodes: readonly number[];
  /** The positions that were first decided on this side. */
  readonly decided: Decided[];
}

export interface Description {
  readonly text: string;
  readonly details: readonly string[];
}

export class Partitions {
  private readonly world: World;
  private readonly entries: Entries;
  /** The current sides. Empty if there is no partition, or if it has no clear sides. */
  private sides: readonly Side[] = [];
  /** When these sides formed, in microseconds. */
  private since = 0;
  /** Another partition started or ended while this one was active. */
  private isPart = false;
  private wasSplit = false;

  constructor(world: World, entries: Entries) {
    this.world = world;
    this.entries = entries;
  }

  get any(): boolean {
    return activePartitions(this.world).length > 0;
  }

  /** Whether this is the planned end of a partition that a `heal` has ended already. */
  wasHealed(fault: FaultAction): boolean {
    return fault.kind === 'end' && isPartitionChange(fault) && !this.wasSplit;
  }

  /** Records that a node was the first to see these positions decided. */
  decided(node: number, found: readonly Decided[]): void {
    if (found.length === 0) return;
    this.sides.find(({ nodes }) => nodes.includes(node))?.decided.push(...found);
  }

  /**
   * Describes the network after a partition started or ended. `text` describes that fault alone.
   */
  changed(
    fault: FaultAction,
    text: string,
    seen: readonly Seen[],
    leaders: readonly Leader[],
  ): Description {
    const { sides: before } = this;
    const { isEnd, others, sides } = networkAfter(this.world, fault);
    const former = before.map(({ nodes }) => nodes);
    const isSame = namesOf(this.world, sides) === namesOf(this.world, former);
    const head = this.isPart || others > 0 ? 'until then' : 'meanwhile';
    const commits = isSame || this.since === this.world.now ? [] : this.commitsBySide(seen);
    if (!isSame) {
      this.sides = sides.map((nodes) => ({ nodes, decided: [] }));
      this.since = this.world.now;
    }
    this.isPart = others > 0;
    this.wasSplit = this.any;
    const places = leaders.slice(0, LARGE).flatMap((one) => this.leader(one, leaders.length === 1));
    const own =
      isSame && !isEnd && sides.length > 0
        ? `another partition leaves the sides unchanged: ${namesOf(this.world, sides)}`
        : (overlapText(this.world, fault) ?? this.aloneText(fault as Fault, text));
    if (commits.length === 0) return { text: own, details: isEnd ? [] : places };
    if (isEnd) return { text: `${own}; ${head}`, details: commits };
    return { text: own, details: [...places, head, ...commits] };
  }

  private aloneText(fault: Fault, text: string): string {
    if (fault.kind !== 'partition') return text;
    const named = fault.sides.flat();
    const between = this.world.nodeIds.filter((id) => !named.includes(id));
    if (between.length === 0 || named.some(isClient)) return text;
    return `${apartText(fault.sides)} can reach each other only through ${list(between)}`;
  }

  /** Says which side a leader is on. */
  private leader({ node: leader, name, role, epoch }: Leader, isOnly: boolean): string[] {
    const { sides, world } = this;
    const own = sides.find(({ nodes }) => nodes.includes(leader))?.nodes;
    if (own === undefined) return [];
    const total = world.nodeIds.length;
    const part = Math.sign(own.length * 2 - total);
    const word = part > 0 ? 'the majority' : part === 0 ? 'one half' : 'a minority';
    const alone = own.length === 1 ? 'is alone' : `is with ${word} (${own.length} of ${total})`;
    return [`the ${role}${isOnly ? '' : ` of ${namedEpoch(world, epoch)}`}, ${name}, ${alone}`];
  }

  /** What each side committed since the sides last changed. */
  private commitsBySide(seen: readonly Seen[]): string[] {
    const { sides, world } = this;
    if (sides.length < 2 || isLeaderless(seen)) return [];
    const decides = decidersOf(world);
    const rows = sides.map(({ nodes, decided }) => {
      const names = foldNames(namesOf(world, [nodes]));
      const pending = decides(nodes) ? '' : this.pendingText(nodes, seen);
      return [names, `${doneText(decided)}${pending}`] as const;
    });
    const width = Math.max(...rows.map(([names]) => names.length));
    return rows.map(([names, text]) => `  ${names.padEnd(width)}  ${text}`);
  }

  /** Counts the entries that a side without a quorum cannot commit. */
  private pendingText(nodes: readonly number[], seen: readonly Seen[]): string {
    const counts = nodes.map((node) => {
      const one = seen[node] ?? null;
      if (one === null || one.log === null) return 0;
      return this.entries.undecidedIn(one.log, one.decided + 1);
    });
    const most = Math.max(0, ...counts);
    return most === 0 ? '' : ` and kept ${count(most, 'uncommitted entry', 'uncommitted entries')}`;
  }
}

function isClient(name: string): boolean {
  return name.startsWith('c');
}

function doneText(decided: readonly Decided[]): string {
  if (decided.length === 0) return 'committed nothing';
  const length = decided.reduce((sum, { from, to }) => sum + to - from + 1, 0);
  const requests = decided.map((one) => one.requests);
  if (requests.includes(null)) return `committed ${count(length, 'entry', 'entries')}`;
  const operations = new Set(requests.flatMap((ids) => ids ?? [])).size;
  const indices = decided.flatMap(({ from, to }) =>
    Array.from({ length: to - from + 1 }, (_, i) => from + i),
  );
  const places = ranges([...new Set(indices)].toSorted((a, b) => a - b));
  const what = operations === 0 ? 'no operation' : count(operations, 'operation');
  return `committed ${what} (${length === 1 ? 'entry' : 'entries'} ${places})`;
}

/** Whether the protocol has neither leaders nor logs. PBFT in view 0 differs by its quorum. */
export function isLeaderless(seen: readonly Seen[]): boolean {
  const up = seen.filter((one) => one !== null);
  return (
    up.length > 0 &&
    up.every(({ epoch, log, quorum }) => epoch === 0 && log === null && quorum === undefined)
  );
}

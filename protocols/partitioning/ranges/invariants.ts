/** Every key has exactly one owner and is never lost, and a served range never reverts. */
import { earlyWarning } from '../../../invariants/index.ts';
import type { Finding, Invariant, Monitor, WorldView } from '../../../sim/engine/index.ts';
import type { RangeOptions } from './options.ts';
import type { Held, RangeState } from './state.ts';

export const rangeInvariants: readonly Invariant[] = [
  {
    id: 'partitioning/one-owner',
    title: 'a key has exactly one owner per epoch, and no two nodes serve it at the same time',
    source: 'Bigtable (OSDI 2006), §5; MIT 6.5840, lab 5',
    create: () => oneOwner,
  },
  {
    id: 'partitioning/nothing-lost',
    title: "every key's range is on some disk, even while ranges move",
    source: 'MIT 6.5840, lab 5; scylladb/scylladb#2308',
    create: () => new NothingLost(new Map()),
  },
  {
    id: 'partitioning/served-ranges-stay',
    title: 'a served range never reverts to an older state',
    source: 'cockroachdb/cockroach#7600, #1644',
    create: () => new ServedRangesStay(new Map()),
  },
  earlyWarning(
    {
      id: 'partitioning/frozen-while-changed',
      title: 'a range is not served while it is moved, or merged into its neighbour',
      source: 'MIT 6.5840, lab 5; CockroachDB, tech note on range merges',
    },
    unfrozenProblem,
  ),
];

function unfrozenProblem({ held }: RangeState): string | null {
  for (const range of held) {
    const { change, end } = range;
    if (change === null || change.kind === 'split') continue;
    const given = change.kind === 'move' ? range : held.find(({ start }) => start === end);
    if (given?.phase === 'serving')
      return `serves ${describeRange(given)} during its ${change.kind}`;
  }
  return null;
}

function stateOf(world: WorldView, node: number): RangeState | null {
  return (world.nodes[node]?.state ?? null) as RangeState | null;
}

/** A key interval. A null `end` means unbounded. */
type Extent = Pick<Held, 'start' | 'end'>;

function overlap(a: Held, b: Held): boolean {
  return (b.end === null || a.start < b.end) && (a.end === null || b.start < a.end);
}

/** O(ranges of this node × ranges). Stateless. */
const oneOwner: Monitor = {
  afterEvent(world: WorldView, node: number): Finding | null {
    const own = (stateOf(world, node)?.held ?? []).filter(({ phase }) => phase === 'serving');
    if (own.length === 0) return null;
    for (const other of world.nodes) {
      if (other.index === node) continue;
      for (const theirs of stateOf(world, other.index)?.held ?? []) {
        if (theirs.phase !== 'serving') continue;
        const mine = own.find((one) => overlap(one, theirs));
        if (mine === undefined) continue;
        const name = world.nodeIds[node] ?? '';
        const first = `${other.id} serves ${describeRange(theirs)}`;
        const second = `${name} serves ${describeRange(mine)}`;
        return {
          message: `${first}, and ${second}`,
          facts: [
            { text: first, node: other.id },
            { text: second, node: name, event: world.eventIndex },
          ],
          witness: 'owners',
        };
      }
    }
    return null;
  },
  fork: () => oneOwner,
};

/** O(ranges of all nodes) when a disk's ranges change. A node's initial ranges need no disk. */
class NothingLost implements Monitor {
  private readonly first: Map<number, readonly Extent[]>;
  /** By node: its ranges at the last check. */
  private checked: readonly (readonly Extent[])[] = [];

  constructor(first: Map<number, readonly Extent[]>) {
    this.first = first;
  }

  afterEvent(world: WorldView, node: number): Finding | null {
    if (this.first.size < world.nodes.length) {
      for (const { index } of world.nodes) {
        const held = stateOf(world, index)?.held;
        if (held === undefined || this.first.has(index)) continue;
        this.first.set(
          index,
          held.map(({ start, end }) => ({ start, end })),
        );
      }
      if (this.first.size < world.nodes.length) return null;
    }
    const storedBy = (index: number): readonly Extent[] => {
      const { held } = (world.nodes[index]?.durable ?? {}) as Partial<RangeState>;
      return held ?? this.first.get(index) ?? [];
    };
    const stored = storedBy(node);
    const isKept = ({ start, end }: Extent, i: number) =>
      stored[i]?.start === start && stored[i].end === end;
    const before = this.checked[node];
    if (before?.length === stored.length && before.every(isKept)) return null;
    this.checked = world.nodes.map(({ index }) => storedBy(index));
    const gap = firstGap(this.checked.flat());
    if (gap === null) return null;
    const name = world.nodeIds[node] ?? '';
    const message = `the keys from ${JSON.stringify(gap)} on are on no disk`;
    return { message, facts: [{ text: message, node: name, event: world.eventIndex }] };
  }

  fork(): NothingLost {
    return new NothingLost(new Map(this.first));
  }
}

/** The first key that is in no range, or null if all are covered. */
function firstGap(extents: readonly Extent[]): string | null {
  const sorted = extents.toSorted((a, b) => (a.start < b.start ? -1 : a.start > b.start ? 1 : 0));
  let covered = '';
  for (const { start, end } of sorted) {
    if (start > covered) return covered;
    if (end === null) return null;
    if (end > covered) covered = end;
  }
  return covered;
}

type Served = { readonly epoch: number; readonly answered: number; readonly clockMs: number };

/** O(ranges of this node). */
class ServedRangesStay implements Monitor {
  /** By node and range start: the epoch, and the progress of the range's client sessions. */
  private readonly seen: Map<string, Served>;

  constructor(seen: Map<string, Served>) {
    this.seen = seen;
  }

  afterEvent(world: WorldView, node: number): Finding | null {
    const isRestart = this.isRestart(world, node);
    for (const { start, epoch, phase, machine } of stateOf(world, node)?.held ?? []) {
      const key = `${node}/${start}`;
      if (phase !== 'serving') continue;
      const { sessions, clockMs } = machine.snapshot();
      const answered = sessions.reduce((sum, { sequence }) => sum + sequence + 1, 0);
      const known = this.seen.get(key);
      this.seen.set(key, { epoch, answered, clockMs });
      if (known?.epoch !== epoch || answered >= known.answered) continue;
      // Sessions expire as the range's clock advances.
      if (clockMs > known.clockMs) continue;
      // A crash may lose unwritten state, which no client has seen.
      if (isRestart) continue;
      const name = world.nodeIds[node] ?? '';
      const message = `${name} serves [${start}.. @${epoch} as it was before its last answers`;
      return { message, facts: [{ text: message, node: name, event: world.eventIndex }] };
    }
    return null;
  }

  fork(): ServedRangesStay {
    return new ServedRangesStay(new Map(this.seen));
  }

  private isRestart(world: WorldView, node: number): boolean {
    const key = `${node}/life`;
    const life = world.nodes[node]?.incarnation ?? 0;
    const known = this.seen.get(key)?.epoch ?? 0;
    this.seen.set(key, { epoch: life, answered: 0, clockMs: 0 });
    return life !== known;
  }
}

/** `[k2..k5) @3` */
function describeRange({ start, end, epoch }: Held): string {
  return `[${start}..${end ?? ''}) @${epoch}`;
}

/** Fails when an unreplicated directory is down. Not guaranteed, so scenarios must opt in. */
export const reachable: Invariant = {
  id: 'partitioning/reachable',
  title: "a router finds a key's owner before it runs out of retries",
  source: 'Bigtable (OSDI 2006), §5.1: the root of the directory is in Chubby',
  create: () => reachableMonitor,
};

/** O(requests that this node routes). */
const reachableMonitor: Monitor = {
  afterEvent(world: WorldView, node: number): Finding | null {
    const state = stateOf(world, node);
    const { patience = 0 } = (state?.options ?? {}) as Partial<RangeOptions>;
    const late = state?.routed.find(({ ticks }) => ticks >= patience);
    if (late === undefined) return null;
    const name = world.nodeIds[node] ?? '';
    const { client, command } = late.request;
    const message = `${name} finds no owner for ${client}'s ${command.type} in ${late.ticks} tries`;
    return { message, facts: [{ text: message, node: name, event: world.eventIndex }] };
  },
  fork: () => reachableMonitor,
};

/** Every key's range is on some disk. */
import type { Finding, Invariant, Monitor, WorldView } from '../../../../sim/engine/index.ts';
import type { RangeState } from '../state.ts';
import { stateOf, type Extent } from './nodes.ts';

export const nothingLost: Invariant = {
  id: 'partitioning/nothing-lost',
  title: "every key's range is on some disk, even while ranges move",
  source: 'MIT 6.5840, lab 5; scylladb/scylladb#2308',
  create: () => new NothingLost(new Map()),
};

/** O(ranges of all nodes) when a disk's ranges change. A node's initial ranges need no disk. */
class NothingLost implements Monitor {
  isVacuous = true;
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
    this.isVacuous = false;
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
    const copy = new NothingLost(new Map(this.first));
    copy.isVacuous = this.isVacuous;
    return copy;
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

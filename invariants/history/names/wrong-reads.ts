/** Finds every read of a register whose value was not there yet, or not any more. O(n log n). */
import type { Value } from '../../../sim/history/index.ts';
import { valueKey } from '../model.ts';

/** An operation that has taken effect, or may have. */
export interface Use {
  readonly position: number;
  readonly client: string;
  readonly start: number;
  /** Infinity unless it was confirmed. */
  readonly end: number;
  /** What a read returned, or a compare-and-swap needs. */
  readonly reads: Value | undefined;
  readonly writes: Value | undefined;
}

/** What is known so far about the writes of one value. */
export interface Origin {
  /** Null for the initial value, and if several operations write it. */
  readonly write: Use | null;
  readonly isUnique: boolean;
  /** All its writes took effect by this time. */
  readonly settledAt: number;
  readonly firstRead?: Use;
  readonly swappedBy?: Use;
}

/** The register held `value` at some time between `from` and the end of `use`. */
export interface Sighting {
  readonly use: Use;
  readonly value: Value;
  readonly from: number;
  readonly write: Use | null;
}

interface WrongRead {
  readonly read: Use;
  /** Null if no write of its value had begun. */
  readonly outdated: { readonly origin: Origin; readonly newer: Sighting } | null;
}

/** After an operation: the last confirmed write, and the last sightings of two distinct values. */
interface Latest {
  readonly at: number;
  readonly confirmed: Sighting | undefined;
  readonly sightings: readonly Sighting[];
}

export interface Sweep {
  /** In the order of their replies. */
  readonly wrong: readonly WrongRead[];
  readonly origins: ReadonlyMap<unknown, Origin>;
}

/** A wrong read is no evidence against later ones, so one mistake gives one result. */
export function findWrongReads(uses: readonly Use[], initial: Value): Sweep {
  const origins = new Map<unknown, Origin>();
  origins.set(valueKey(initial), { write: null, isUnique: true, settledAt: -Infinity });
  const unbegun = uses.toSorted((a, b) => b.start - a.start);
  const timeline: Latest[] = [];
  const wrong: WrongRead[] = [];
  for (const use of uses.filter(({ end }) => end < Infinity).toSorted((a, b) => a.end - b.end)) {
    while ((unbegun.at(-1)?.start ?? Infinity) <= use.end) begin(unbegun.pop() as Use, origins);
    const { reads, writes, start, end } = use;
    if (reads !== undefined) {
      const origin = origins.get(valueKey(reads));
      const newer = origin && newerThan(use, origin, timeline);
      if (origin === undefined) wrong.push({ read: use, outdated: null });
      else if (newer !== undefined) wrong.push({ read: use, outdated: { origin, newer } });
      else {
        if (origin.isUnique) {
          const settledAt = Math.min(origin.settledAt, end);
          const swap = writes === undefined ? {} : { swappedBy: use };
          origins.set(valueKey(reads), { firstRead: use, ...origin, ...swap, settledAt });
        }
        const { write } = origin;
        const from = Math.max(start, write?.start ?? start);
        if (writes === undefined) record({ use, value: reads, from, write }, timeline);
      }
    }
    if (writes !== undefined) record(sightingOf(use), timeline);
  }
  return { wrong, origins };
}

function sightingOf(write: Use): Sighting {
  return { use: write, value: write.writes ?? null, from: write.start, write };
}

function begin(use: Use, origins: Map<unknown, Origin>): void {
  if (use.writes === undefined) return;
  const earlier = origins.get(valueKey(use.writes));
  const isUnique = earlier === undefined;
  const settledAt = Math.max(use.end, earlier?.settledAt ?? -Infinity);
  origins.set(valueKey(use.writes), { write: isUnique ? use : null, isUnique, settledAt });
}

function newerThan(read: Use, origin: Origin, timeline: readonly Latest[]): Sighting | undefined {
  const { confirmed, sightings = [] } = timeline.findLast(({ at }) => at < read.start) ?? {};
  const value = valueKey(read.reads ?? null);
  const newer = [confirmed, ...sightings].find(
    (one) => one !== undefined && one.from > origin.settledAt && valueKey(one.value) !== value,
  );
  const { swappedBy } = origin;
  if (newer !== undefined || swappedBy === undefined) return newer;
  // A value can be swapped only once, even by concurrent operations.
  const isReplaced = read.writes !== undefined || swappedBy.end < read.start;
  return isReplaced ? sightingOf(swappedBy) : undefined;
}

function record(sighting: Sighting, timeline: Latest[]): void {
  const { confirmed, sightings = [] } = timeline.at(-1) ?? {};
  const { use, from } = sighting;
  const [last = sighting, ...rest] = [...sightings, sighting].toSorted((a, b) => b.from - a.from);
  const other = rest.find(({ value }) => valueKey(value) !== valueKey(last.value));
  const isLastWrite = use.writes !== undefined && from > (confirmed?.from ?? -Infinity);
  timeline.push({
    at: use.end,
    confirmed: isLastWrite ? sighting : confirmed,
    sightings: other === undefined ? [last] : [last, other],
  });
}

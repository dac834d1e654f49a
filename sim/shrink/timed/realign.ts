/**
 * A machine delay shifts all later events. If the shrinker removes the delay, a fault misses the
 * event that it was aimed at, and the delay wrongly appears necessary. This file therefore moves
 * faults along with their events.
 */
import type { TimedFault } from '../../faults/index.ts';
import type { Moment } from './simpler-timelines.ts';

/**
 * `before` holds the events of the original run with `faults`. `run` returns the events on the
 * changed machine, given the faults that have been moved so far.
 */
export function* realign(
  faults: readonly TimedFault[],
  before: readonly Moment[],
  run: (moved: readonly TimedFault[]) => Generator<void, readonly Moment[], unknown>,
): Generator<void, TimedFault[], unknown> {
  const moved: TimedFault[] = [];
  for (const atUs of new Set(faults.map((fault) => fault.atUs))) {
    const shiftUs = shiftAt(atUs, before, yield* run(moved));
    const toUs = Math.max(atUs + shiftUs, moved.at(-1)?.atUs ?? 0);
    moved.push(...faults.filter((one) => one.atUs === atUs).map((one) => ({ ...one, atUs: toUs })));
  }
  return moved;
}

/** How far the event nearest to a time has moved. */
function shiftAt(atUs: number, before: readonly Moment[], after: readonly Moment[]): number {
  const distance = (moment: Moment) => Math.abs(moment.atUs - atUs);
  const [nearest] = before.toSorted((a, b) => distance(a) - distance(b));
  if (nearest === undefined) return 0;
  const isAlike = ({ what }: Moment) => what === nearest.what;
  const twin = after.filter(isAlike)[before.filter(isAlike).indexOf(nearest)];
  return twin === undefined ? 0 : twin.atUs - nearest.atUs;
}

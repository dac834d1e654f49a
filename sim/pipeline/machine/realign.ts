/**
 * A delay of the machine shifts all later events. Without it, a fault misses the event that it was
 * aimed at, and the delay would seem to be needed. So faults are moved along with their events.
 */
import type { TimedFault } from '../../faults/index.ts';
import type { Moment } from '../simpler-timelines.ts';

/**
 * `before`: the events of the run that has `faults`. `run` gives the events of the changed machine
 * under the faults that have been moved so far.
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

/** A candidate that passes plays to its end, so a shrink first cuts the run at its violation. */
import { workOf, type Work } from '../../engine/index.ts';
import { nodeKindOf } from '../../scenario/index.ts';
import type { RunTimeline } from '../../search/index.ts';
import { endOfFaults, endsAtHarm, needsTime, type Failure } from '../../play/index.ts';
import { SLACK_US, type Replayer } from './replayer.ts';

/** A cheap run keeps the time that fits into this work, since a simpler one may fail later. */
const AFFORDABLE_WORK = 20_000;
/** A pass over a costly run may spend this many times `budgets.costlyRun` without a gain. */
const FAILED_WORK_FACTOR = 8;
/** The same for any other run. Without it, moves that never succeed can take the whole budget. */
const CHEAP_FAILED_WORK = 1_600_000;
/** A retry or a new connection may do its harm this long after the end of a fault. */
const LATE_HARM_US = 2_000_000;

/** Also tells the replayer what the run costs, and what it consists of. */
export function* cutAtViolation(found: Failure, replayer: Replayer): Work<Failure> {
  const { timeline, subject, atEnd } = found;
  const { budgets, removableRequests } = nodeKindOf(subject);
  if (timeline === undefined || budgets.costlyRun === undefined) return found;
  const world = yield* replayer.fails(found, { isRequired: true });
  if (!world?.violation) return found;
  const work = workOf(world);
  replayer.isCostly = work > budgets.costlyRun;
  replayer.maxFailedWork = replayer.isCostly
    ? FAILED_WORK_FACTOR * budgets.costlyRun
    : CHEAP_FAILED_WORK;
  replayer.hasRemovableRequests = (removableRequests?.(world).length ?? 0) > 0;
  if (endsAtHarm(found)) return yield* cutAtHarm(found, timeline, replayer);
  if (needsTime(found)) return found;
  const elapsedUs = Math.max(0, world.violation.at - world.readyAt);
  const stretch = replayer.isCostly ? 1 : Math.max(1, AFFORDABLE_WORK / work);
  const endUs = stretch * (elapsedUs + SLACK_US);
  const cut = { ...found, timeline: until(timeline, endUs) };
  const isSeenAtOnce = !atEnd && world.violation.at === world.now;
  if (replayer.isCostly && isSeenAtOnce && elapsedUs < timeline.durationUs)
    replayer.horizonUs = endUs;
  if (cut.timeline.durationUs === timeline.durationUs) return found;
  // Final reads and random faults move with the end of the run.
  return (yield* replayer.fails(cut, { isRequired: true })) === null ? found : cut;
}

/** `finally` does not say when the harm was done, so this bisects for the last fault before it. */
function* cutAtHarm(found: Failure, timeline: RunTimeline, replayer: Replayer): Work<Failure> {
  let best = timeline;
  let passing = 0;
  let failing = timeline.faults.length + 1;
  while (failing - passing > 1) {
    const middle = (passing + failing) >> 1;
    const faults = timeline.faults.slice(0, middle);
    const shorter = until({ ...timeline, faults }, endOfFaults(faults) + LATE_HARM_US);
    if ((yield* replayer.fails({ ...found, timeline: shorter })) === null) passing = middle;
    else {
      failing = middle;
      best = shorter;
    }
  }
  if (best === timeline) return found;
  // The check may only be missing the later requests.
  const calm = { ...found, timeline: { ...best, faults: [] } };
  return (yield* replayer.fails(calm)) === null ? { ...found, timeline: best } : found;
}

/** The timeline up to a time, which is rounded up to a millisecond. */
export function until({ faults, durationUs }: RunTimeline, endUs: number): RunTimeline {
  const shorter = Math.min(durationUs, 1000 * Math.ceil(endUs / 1000));
  return { faults: faults.filter(({ atUs }) => atUs < shorter), durationUs: shorter };
}

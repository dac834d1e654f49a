/**
 * Programs that never rest make the wait for their recovery cost many runs. So the candidates of a
 * failed check of progress get a short wait, and only the result gets the whole one.
 */
import { FINAL_CHECK, workOf, type Work, type World } from '../../engine/index.ts';
import { nodeKindOf } from '../../scenario/index.ts';
import { needsTime, type Failure } from '../../play/index.ts';
import type { Replayer } from './replayer.ts';
import { withSteps, type Timed } from './timeline.ts';

/** Every candidate can afford a wait of this much work. */
const CHEAP_WAIT = 15_000;
/** The first wait may do this share of the work that the run has done before its own wait. */
const SHARE_OF_RUN = 1 / 3;
const SHORTEST_US = 2_000_000;
/** The second wait is this many times as long as the first. */
const GROWTH = 4;
/** A wait saves too little if it is longer than this share of the whole one. */
const SHARE_OF_WHOLE = 0.45;

/** The waits that are worth a try, the shortest first. */
export function* shortWaits(found: Failure, replayer: Replayer): Work<number[]> {
  const { subject, timeline, violation } = found;
  if (timeline === undefined || !nodeKindOf(subject).runsPrograms || !needsTime(found)) return [];
  const marks: { readonly at: number; readonly work: number }[] = [];
  const world = yield* replayer.fails(found, {
    observer: {
      afterEvent: (view, { at }) => void marks.push({ at, work: workOf(view as World) }),
    },
  });
  if (world === null) return [];
  const workUntil = (us: number): number => marks.findLast(({ at }) => at <= us)?.work ?? 0;
  const { now, lastFaultAt, readyAt, config } = world;
  const calmUs = now - Math.max(lastFaultAt, readyAt);
  const check = subject.catalogue.protocols.get(subject.scenario.protocol)?.finalCheck;
  // The wait of `finally` follows the run. Any other is the last part of it.
  const isFinal = violation.invariant === FINAL_CHECK && check !== undefined;
  const wholeUs = isFinal ? check.waitUs(world) : calmUs;
  const sampleUs = Math.max(1, (isFinal && config.quietUs) || calmUs / 2);
  const workPerUs = (workUntil(now) - workUntil(now - sampleUs)) / sampleUs;
  if (workPerUs * wholeUs <= CHEAP_WAIT) return [];
  const affordableUs = (SHARE_OF_RUN * workUntil(isFinal ? now : now - calmUs)) / workPerUs;
  const longestUs = SHARE_OF_WHOLE * wholeUs;
  const firstUs = Math.max(SHORTEST_US, Math.min(affordableUs, longestUs / GROWTH));
  return [firstUs, GROWTH * firstUs]
    .map((us) => 1000 * Math.floor(us / 1000))
    .filter((us) => us <= longestUs);
}

/** Whether its short wait tells the failure from the run without faults, which is known to pass. */
export function* isLongEnough(failure: Failure, replayer: Replayer): Work<boolean> {
  const { timeline } = failure;
  if (timeline === undefined || (yield* replayer.fails(failure)) === null) return false;
  // `finally` has the whole duration here, so its short wait cannot matter.
  if (timeline.faults.length === 0 || failure.violation.invariant === FINAL_CHECK) return true;
  return (yield* replayer.fails({ ...failure, timeline: { ...timeline, faults: [] } })) === null;
}

/**
 * The result of a shrink with the whole wait, which `patient` plays even if the time is over.
 * Null if the programs then recover.
 */
export function* confirm(result: Timed, patient: Replayer, replayer: Replayer): Work<Timed | null> {
  const { shortWaitUs: _, ...whole } = result.failure;
  const isConfirmed = (yield* patient.fails(whole, { isRequired: true })) !== null;
  if (!isConfirmed) return null;
  const fewest = yield* withoutIdleFaults(whole, replayer);
  const { failure, shrunk } = withSteps(fewest, replayer);
  const { steps, violation } = shrunk;
  const isMinimal = result.shrunk.isMinimal && shrunk.isMinimal;
  return { ...result, failure, shrunk: { ...result.shrunk, steps, violation, isMinimal } };
}

/** A candidate that has ended early may have missed a later harm, which needs one fault less. */
function* withoutIdleFaults(failure: Failure, replayer: Replayer): Work<Failure> {
  const { timeline } = failure;
  if (timeline === undefined || timeline.faults.length < 2) return failure;
  for (const i of timeline.faults.keys()) {
    const faults = timeline.faults.toSpliced(i, 1);
    const fewer = { ...failure, timeline: { ...timeline, faults } };
    if ((yield* replayer.fails(fewer)) !== null) return yield* withoutIdleFaults(fewer, replayer);
  }
  return failure;
}

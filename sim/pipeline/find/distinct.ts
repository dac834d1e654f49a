/** Goes on after the first failure, which may hide the one that matters more. */
import { setAside, FINAL_CHECK, type Violation, failureId } from '../../engine/index.ts';
import { HALF_OPEN, nodeKindOf } from '../../scenario/index.ts';
import { minimizeFound, shrinkLimits, type FindOptions } from './find.ts';
import { pastWarnings } from './early-warnings.ts';
import { mayHaveSameShape, needsOf, type SeenFailure } from './grouping.ts';
import type { Confirmation } from '../confirm/confirmation.ts';
import { failedRunOf } from '../confirm/failed-run.ts';
import { search } from './search.ts';
import { lengthOf, type ShrunkFailure } from '../../shrink/index.ts';
import { expectsViolation, type Target } from '../target.ts';
import type { Deadline } from '../deadline.ts';
import type { SearchTotals } from './totals.ts';

const FAILURES_OF_PROGRAMS = 5;
/** One run of each shape. */
const LEAST_RUNS = 12;
/** A shrink by events makes thousands of tries, each of which costs far less than a run. */
const MOST_RUNS_FOR_SHRINK = 36;
/** The search goes on this many times longer while none of the test's own rules has failed. */
const FOR_OWN_RULES = 4;
/** The time to shrink a further failure and to save it. */
const RESERVE_MS = 1000;
const LEAST_SHRINK_EVENTS = 5000;
/** Above this, a failure is shrunk anew from a run that reaches it in half the time. */
const LONG_EVENTS = 100;

const isOwnRule = (id: string): boolean =>
  /^(?:always|eventually)\/|^workload\/replicas$/.test(id) || id === FINAL_CHECK;
/** Every client without a timeout fails on a half-open connection, which says little. */
const isHalfOpen = ({ key }: Violation): boolean => key === HALF_OPEN;
const isMain = (one: Violation): boolean => isOwnRule(one.invariant) && !isHalfOpen(one);
const violationOf = ({ failure }: ShrunkFailure) => failure.violation;
const runOf = ({ found }: ShrunkFailure) => found?.run ?? 0;
const idOf = (one: ShrunkFailure) => failureId(violationOf(one));

interface DistinctOptions extends FindOptions {
  readonly deadline: Deadline;
  readonly confirmation: Confirmation;
  readonly maxFailures: number | undefined;
}

/**
 * Every distinct failure, those of the test's own rules first. `totals` are those up to `shortest`.
 * The further runs are in proportion to them, so a quick failure is still reported quickly.
 */
export async function withFurtherFailures(
  shortest: ShrunkFailure,
  given: Target,
  totals: SearchTotals,
  { deadline, confirmation, maxFailures, ...options }: DistinctOptions,
): Promise<ShrunkFailure[]> {
  const failures = [shortest];
  // An early warning is no further failure.
  const target = {
    ...given,
    subject:
      pastWarnings(given.subject, totals.tally['raft-checked'] !== undefined) ?? given.subject,
  };
  // The invariants of a protocol imply each other, so further ones seldom show another bug.
  const isProtocol = nodeKindOf(target.subject).failsBy !== 'faults';
  const most = maxFailures ?? (isProtocol ? 1 : FAILURES_OF_PROGRAMS);
  if (most === 1 || expectsViolation(target)) return failures;
  const { replays = 0, events: work = 0 } = shortest.shrunk ?? {};
  const workPerEvent = totals.work / Math.max(1, totals.events);
  const hasRules = target.subject
    .prepare(target.seed)
    .world.invariants.some(({ id }) => isOwnRule(id));
  const isSought = (one: Violation) => (hasRules ? isMain(one) : !isHalfOpen(one));
  const lacksOwn = () => !failures.map(violationOf).some(isSought);
  const forShrink = Math.min(replays / 8, MOST_RUNS_FOR_SHRINK);
  const usual = Math.max(LEAST_RUNS, Math.ceil(totals.runs / 2 + forShrink));
  /** Kinds that came again in a known shape, as with faults of the scenario's own timeline. */
  const repeated: SeenFailure[] = [];
  const isOutOfTime = () => deadline.isWithin(RESERVE_MS);
  const isOver = () => options.signal?.aborted === true || isOutOfTime();
  for (let done = totals.runs, last = failures[0] as ShrunkFailure; failures.length < most;) {
    const runs =
      Math.min(options.runs, totals.runs + usual * (lacksOwn() ? FOR_OWN_RULES : 1)) - done;
    if (runs <= 0 || isOver()) break;
    const seen = [...repeated, ...failures.map(seenOf)];
    const next = await searchAfter(target, runOf(last), { ...options, runs, seen, isOutOfTime });
    if (next === null) break;
    const { violation } = next.found;
    const mayBeFirst =
      (lacksOwn() && isSought(violation)) ||
      failures.some((known) => isFarSooner(violation, known));
    const least = Math.max(LEAST_SHRINK_EVENTS, LEAST_RUNS * next.found.steps.length);
    const budget = mayBeFirst ? {} : { budget: Math.max(least * workPerEvent, work / 2) };
    const shrink = { ...shrinkLimits(target, totals, options), ...budget };
    done += next.runs;
    const found = { ...next.found, runsMade: done };
    last = await minimizeFound(target, found, { ...options, shrink });
    const isReal = await confirmation.stands(failedRunOf(last.failure, options.signal));
    if (!isReal || !insert(failures, last))
      repeated.push({ ...seenOf(last), needs: [], fromUs: 0 });
  }
  return failures.toSorted((a, b) => rankOf(a) - rankOf(b));
}

function rankOf(one: ShrunkFailure): number {
  return Number(!isMain(violationOf(one))) + Number(isHalfOpen(violationOf(one)));
}

/** The failure of the first run stays, because the user may have given its seed to repeat it. */
const mayGiveWay = (one: ShrunkFailure) => runOf(one) > 0 && lengthOf(one) > LONG_EVENTS;

function seenOf(known: ShrunkFailure): SeenFailure {
  const violation = violationOf(known);
  return {
    id: failureId(violation),
    needs: needsOf(known.shrunk?.steps ?? []),
    fromUs: mayGiveWay(known) ? violation.at / 2 : 0,
  };
}

function isFarSooner(violation: Violation, known: ShrunkFailure): boolean {
  const { id, fromUs } = seenOf(known);
  return failureId(violation) === id && violation.at < fromUs;
}

/** A short run replaces a long one of its group, or precedes one of its kind. False if unused. */
function insert(failures: ShrunkFailure[], one: ShrunkFailure): boolean {
  const isWorse = (other: ShrunkFailure) =>
    mayGiveWay(other) &&
    idOf(other) === idOf(one) &&
    lengthOf(one) < lengthOf(other) &&
    one.shrunk?.isMinimal === true &&
    (one.failure.hasRare !== true || other.failure.hasRare === true);
  const known = failures.find(
    (other) => idOf(other) === idOf(one) && mayHaveSameShape(other.shrunk, one.shrunk),
  );
  if (known !== undefined && !isWorse(known)) return false;
  const at = known === undefined ? failures.findIndex(isWorse) : failures.indexOf(known);
  failures.splice(at < 0 ? failures.length : at, known === undefined ? 0 : 1, one);
  return true;
}

/** The next wanted failure within `options.runs` runs after the run `after`. */
async function searchAfter(target: Target, after: number, options: FindOptions) {
  const { onProgress: _, jobs, ...rest } = options;
  const totals = await search(target, {
    ...rest,
    // These few runs may cost less than the start of a worker.
    ...(jobs && { jobs: { ...jobs, isLazy: true } }),
    from: after + 1,
    runs: after + 1 + options.runs,
  }).catch(setAside);
  if (!totals?.found) return null;
  return { found: totals.found, runs: totals.runs };
}

/** Goes on after the first failure, which may hide the one that matters more. */
import { aside, FINAL_CHECK, type Violation, failureId } from '../../engine/index.ts';
import { realMs } from '../../support/io/index.ts';
import { confirmCrash } from '../../load/run/index.ts';
import { HALF_OPEN, nodeKindOf } from '../../scenario/index.ts';
import { BLOCK } from '../../search/index.ts';
import { find, minimizeFound, type FindOptions } from './find.ts';
import { pastWarnings } from './follow-through.ts';
import { mayHaveSameShape, needsOf, type SeenFailure } from './grouping.ts';
import {
  confirmWithHostMath,
  disappearsWithHostMath,
  MathDiffersError,
  REPEATS_WITH_HOST_MATH,
  withHostDetails,
} from '../verdict/host-math.ts';
import { search } from './search.ts';
import { lengthOf, type ShrunkFailure } from '../shrink/minimize.ts';
import { expectsViolation, type Target } from '../target.ts';
import { regressionsFirst, type Findings } from '../recheck/first.ts';
import type { RegressionOptions } from '../recheck/first.ts';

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

/**
 * Like `find`, with every distinct failure, those of the test's own rules first. The further runs
 * are in proportion to the work so far, so a quick failure is still reported quickly. `totals` are
 * those up to the first failure.
 */
export async function findDistinct(target: Target, options: DistinctOptions): Promise<Findings> {
  const findIn = (one: Target) => regressionsFirst(one, options, () => findNew(one, options));
  try {
    return await findIn(target);
  } catch (error) {
    if (!(error instanceof MathDiffersError)) throw error;
    options.tell?.(REPEATS_WITH_HOST_MATH);
    return findIn({ ...target, subject: withHostDetails(target.subject, target.seed) });
  }
}

interface DistinctOptions extends RegressionOptions {
  tell?(line: string): void;
  readonly maxFailures?: number | undefined;
  /** Called with the first failure when it is shrunk, if the search then goes on. */
  readonly onShrunk?: (first: ShrunkFailure) => Promise<void>;
}

async function findNew(
  given: Target,
  { maxFailures, ...options }: DistinctOptions,
): Promise<Findings> {
  const { totals, shortest } = await find(given, {
    ...options,
    followsThrough: true,
    triesShorterRun: true,
    async onFound(failure, run) {
      await confirmWithHostMath(failure, options);
      await confirmCrash(given.subject, failure.violation, options);
      await options.onFound?.(failure, run);
    },
  });
  if (shortest === null) return { totals, failures: [] };
  // A shrink can turn a real failure into one that only `Math` causes.
  if (await disappearsWithHostMath(shortest.failure, options.signal))
    throw new MathDiffersError(violationOf(shortest));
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
  if (most === 1 || expectsViolation(target)) return { totals, failures };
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
  const until = (options.shrink?.until ?? Infinity) - RESERVE_MS;
  const isOutOfTime = () => realMs() > until || options.isOutOfTime?.() === true;
  const isOver = () => options.signal?.aborted === true || isOutOfTime();
  for (let done = totals.runs, last = failures[0] as ShrunkFailure; failures.length < most;) {
    const runs =
      Math.min(options.runs, totals.runs + usual * (lacksOwn() ? FOR_OWN_RULES : 1)) - done;
    if (runs <= 0 || isOver()) break;
    if (done === totals.runs) await options.onShrunk?.(shortest);
    const seen = [...repeated, ...failures.map(seenOf)];
    const next = await searchAfter(target, runOf(last), { ...options, runs, seen, isOutOfTime });
    if (next === null) break;
    const { violation } = next.found;
    const mayBeFirst =
      (lacksOwn() && isSought(violation)) ||
      failures.some((known) => isFarSooner(violation, known));
    const least = Math.max(LEAST_SHRINK_EVENTS, LEAST_RUNS * next.found.steps.length);
    const budget = mayBeFirst ? {} : { budget: Math.max(least * workPerEvent, work / 2) };
    const shrink = { ...options.shrink, ...budget };
    done += next.runs;
    const found = { ...next.found, runsMade: done };
    last = await minimizeFound(target, found, { ...options, shrink });
    const isReal = !(await disappearsWithHostMath(last.failure, options.signal));
    if (!isReal || !insert(failures, last))
      repeated.push({ ...seenOf(last), needs: [], fromUs: 0 });
  }
  const rank = (one: ShrunkFailure) =>
    Number(!isMain(violationOf(one))) + Number(isHalfOpen(violationOf(one)));
  return { totals, failures: failures.toSorted((a, b) => rank(a) - rank(b)) };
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
  const { hasConsecutiveSeeds = false, seed } = target;
  // A search can begin only at a block, but consecutive seeds can begin anywhere.
  const [skipped, firstBlock] = hasConsecutiveSeeds
    ? [after + 1, 0]
    : [0, Math.floor(after / BLOCK) + 1];
  const from = hasConsecutiveSeeds ? { ...target, seed: String(Number(seed) + skipped) } : target;
  const { onProgress: _, isWanted: __, jobs, ...rest } = options;
  const totals = await aside(() =>
    search(from, {
      ...rest,
      // These few runs may cost less than the start of a worker.
      ...(jobs && { jobs: { ...jobs, isLazy: true } }),
      firstBlock,
      runs: firstBlock * BLOCK + options.runs,
    }),
  );
  if (!totals?.found) return null;
  return { found: { ...totals.found, run: skipped + totals.found.run }, runs: totals.runs };
}

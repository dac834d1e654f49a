/** A search that asks the past failures first, and keeps its new ones. */
import { failureId } from '../../engine/index.ts';
import type { Found } from '../../search/index.ts';
import type { Failure } from '../../play/index.ts';
import { minimizeFailure, minimizeFound, type FindOptions } from '../find/find.ts';
import { warningsIn } from '../find/early-warnings.ts';
import { followThrough } from '../find/follow-through.ts';
import { shapeOf } from '../find/grouping.ts';
import { recordFailure } from '../save/record.ts';
import { asKept, lengthOf, type ShrunkFailure } from '../../shrink/index.ts';
import { expectsViolation, type Target } from '../target.ts';
import { SearchTotals } from '../find/totals.ts';
import { Regressions } from './folder.ts';
import { originOf, withOrigin, type TracedFailure } from './origin.ts';
import type { Cost } from './share.ts';

export interface Findings {
  readonly totals: SearchTotals;
  readonly failures: readonly TracedFailure[];
}

interface RegressionOptions extends FindOptions {
  /** `tell` gets a line for each file. */
  readonly regressions?: {
    readonly folder: string | undefined;
    readonly tell: (line: string) => void;
    /** Gets each failure, and throws if the simulator has caused it. */
    readonly confirm: (failure: Failure) => Promise<void>;
    /** Gets the first failure before it is shrunk, unless a file holds that very run. */
    readonly announce?: (failure: Failure) => Promise<void>;
    /** For a search that uses all its time: nearby runs come before it, until this is true. */
    readonly isShareOver?: (() => boolean) | undefined;
    /** The expected cost of the search, for a caller that does it later. */
    readonly laterSearch?: Cost;
  };
}

/** `searchAnew` is called only if no saved run still fails. */
export async function regressionsFirst(
  target: Target,
  options: RegressionOptions,
  searchAnew: () => Promise<Findings>,
): Promise<Findings> {
  const { regressions: asked, signal, isOutOfTime, jobs } = options;
  if (asked?.folder === undefined || expectsViolation(target)) return searchAnew();
  const regressions = new Regressions(asked.folder, target.subject, asked.tell);
  const isOver = (): boolean => signal?.aborted === true || isOutOfTime?.() === true;
  let failing = await regressions.trySaved(isOver);
  if (failing.length === 0 && asked.isShareOver !== undefined) {
    failing = await regressions.tryNear({ runs: Infinity, work: Infinity }, asked.isShareOver);
  }
  let all = await (failing.length > 0
    ? findingsOf(failing, regressions, target, options)
    : searchAnew());
  if (all.failures.length > 0) regressions.close(failing.length > 0 ? [] : all.failures);
  else {
    const { runs, work } = asked.laterSearch ?? all.totals;
    const anew = { isOver, strategy: target.strategy, ...(jobs && { jobs }) };
    const found = await regressions.tryFurther({ runs, work, tally: all.totals.tally }, anew);
    if (found.length > 0) all = await findingsOf(found, regressions, target, options);
  }
  all.totals.undecided = regressions.undecided;
  all.totals.warnings = regressions.warnings;
  for (const shortest of all.failures) {
    const { subject } = shortest.failure;
    const kept = withOrigin(recordFailure(shortest), originOf(shortest, target.subject), subject);
    if (kept !== null) regressions.keep(kept.trace, subject);
    else regressions.warnOfUnkept();
  }
  return all;
}

/** Shrinks and groups the failures that the files have led to. */
async function findingsOf(
  failing: readonly Failure[],
  regressions: Regressions,
  target: Target,
  options: RegressionOptions,
): Promise<Findings> {
  const totals = new SearchTotals();
  const groups = new Map<string, TracedFailure>();
  for (const failure of failing) {
    await options.regressions?.confirm(failure);
    const { seed: worldSeed, violation, steps, atEnd } = failure;
    const found = {
      run: totals.runs++,
      strategy: 'regressions',
      worldSeed,
      violation,
      steps,
      atEnd,
    };
    totals.found ??= found;
    totals.events += steps.length;
    // Warnings come last, so the first failure is one only if no file leads to harm.
    const isOnlyWarning =
      found.run === 0 && warningsIn(target.subject).includes(violation.invariant);
    const asItIs = async (): Promise<ShrunkFailure> => {
      // The report of a schedule says why each step is needed, which only a shrink finds out.
      if (regressions.has(failure) && failure.timeline !== undefined) {
        const kept = asKept(failure);
        return { ...kept, found, lengths: [lengthOf(kept)] };
      }
      if (found.run === 0 && !regressions.has(failure))
        await options.regressions?.announce?.(failure);
      return minimizeFailure(failure, found, options);
    };
    const shortest = await (isOnlyWarning ? harmOr(asItIs, target, found, options) : asItIs());
    const group = `${failureId(shortest.failure.violation)} ${shapeOf(shortest.shrunk)}`;
    if (groups.has(group)) continue;
    const { runs = 1, ...past } = regressions.originOf(failure) ?? {};
    // Whatever has found it first, this test is a search.
    const origin = { ...past, test: target.subject, runs: Math.max(1, runs) };
    groups.set(group, { ...shortest, origin, regressionFile: regressions.fileOf(failure) });
  }
  return { totals, failures: [...groups.values()] };
}

async function harmOr(
  warning: () => Promise<ShrunkFailure>,
  given: Target,
  first: Found,
  options: FindOptions,
): Promise<ShrunkFailure> {
  const { target, found, runs } = await followThrough(given, first, { ...options, isKept: true });
  if (found !== first) return minimizeFound(target, found, options);
  return { ...(await warning()), furtherRuns: runs };
}

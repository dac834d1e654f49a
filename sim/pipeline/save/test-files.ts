/** Writes the files of a test: those of its failures, of its warnings, and of an error. */
import { during, RunError } from '../../support/io/index.ts';
import type { Deadline } from '../deadline.ts';
import type { Failure } from '../../play/index.ts';
import type { SearchTotals } from '../find/totals.ts';
import { budgetOfWarning, shrinkWarning } from '../../shrink/index.ts';
import type { Target } from '../target.ts';
import type { Test } from '../test.ts';
import type { Verdict } from '../verdict/verdict.ts';
import { withLog } from './inconclusive-log.ts';
import { beside, namedFile, unfinished, type Place } from './place.ts';
import { recordFailure } from './record.ts';
import { save, throwWithTrace, type SavedFailure } from './save.ts';
import { saveWarning, warningIdsOf, warningInSearch, withWarningRuns } from './warning-runs.ts';
import type { WarningRun } from './warning-runs.ts';

export type Explained = Parameters<typeof save>[0];

export async function saveFailures(all: readonly Explained[], test: Test): Promise<SavedFailure[]> {
  const failures: SavedFailure[] = [];
  const names = new Set<string>();
  for (const one of all) {
    const usual = test.placeOf(one.found?.run ?? 0);
    const wanted = test.options.signal?.aborted === true ? unfinished(usual) : usual;
    const name = namedFile(wanted) ?? wanted.name;
    const place = names.has(name) ? beside(wanted, String(failures.length + 1)) : wanted;
    failures.push(await saveOne(one, place, test));
    names.add(name);
  }
  return failures;
}

async function saveOne(one: Explained, place: Place, test: Test): Promise<SavedFailure> {
  const failure = await standalone(one.failure, place, test);
  const anyOrder = one.anyOrder && {
    ...one.anyOrder,
    failure: await standalone(one.anyOrder.failure, place, test),
  };
  const whole = { ...one, failure, ...(anyOrder && { anyOrder }) };
  return save(whole, test.target.subject, place, test.style);
}

export async function standalone(failure: Failure, place: Place, test: Test): Promise<Failure> {
  const subject = await test.standalone?.(failure.subject, place);
  return subject === undefined ? failure : { ...failure, subject };
}

/** Saves the log and the runs that the verdict's reasons and warnings call for, and names them. */
export async function withEvidence(
  bare: Verdict,
  totals: SearchTotals,
  test: Test,
  { isOver, isOutOfTime }: Deadline,
): Promise<Verdict> {
  const verdict = isOver() ? bare : await withLog(bare, test.target, test.placeOf(0), test.style);
  const saved = new Map<string, WarningRun | null>();
  const ids = warningIdsOf(verdict);
  for (const id of ids) {
    const run = totals.warnedIn.get(id);
    if (run === undefined) continue;
    const found = await during(`repeating run ${run + 1} for its warning`, () =>
      warningInSearch(test.target, id, run, isOver),
    );
    if (found === null) continue;
    const budget = budgetOfWarning(found, totals, ids.length);
    const shortest = await during(`shrinking run ${run + 1} for its warning`, () =>
      shrinkWarning(found, { budget, isOutOfTime: () => isOver() || isOutOfTime() }),
    );
    const place = test.placeOf(run);
    const failure = await standalone(shortest.failure, place, test);
    const kept = recordFailure({ ...shortest, failure });
    saved.set(id, saveWarning(kept, failure.subject, { place, style: test.style }));
  }
  return withWarningRuns(verdict, (id) => saved.get(id) ?? null);
}

/** Rethrows the error of a run, with the paths of its files. */
export function throwWithFiles(error: unknown, test: Test): never {
  return throwWithTrace(error, test.target, test.placeOf(runOf(error, test.target)), test.style);
}

/** The number of the run that threw, or 0 if its seed does not tell. */
function runOf(error: unknown, { seed, hasConsecutiveSeeds }: Target): number {
  if (!(error instanceof RunError) || hasConsecutiveSeeds !== true) return 0;
  return Number(error.data.seed ?? seed) - Number(seed);
}

/** A test's search for its first failure, within its time. */
import { settlerOf } from '../../load/run/index.ts';
import { rowOf, type Reason } from '../../reasons/index.ts';
import { nodeKindOf } from '../../scenario/index.ts';
import type { Deadline } from '../deadline.ts';
import { drive } from '../../support/io/index.ts';
import { searchFor, type Target } from '../target.ts';
import { testBudget, type Test, type TestListener } from '../test.ts';
import { testVerdict } from '../verdict/test-verdict.ts';
import { WitnessFinder } from '../witness/find.ts';
import { cutOf, passingMs } from './budget.ts';
import { extraRuns } from './extra-runs.ts';
import { Pace } from './pace.ts';
import { search, type IsEnough, type SearchOptions } from './search.ts';
import type { SearchTotals } from './totals.ts';

interface FirstSearch {
  readonly test: Test;
  readonly listener: TestListener;
  readonly deadline: Deadline;
  readonly options: SearchOptions;
}

export async function searchFirst(
  target: Target,
  { test, listener, deadline, options }: FirstSearch,
): Promise<SearchTotals> {
  const { limit } = test;
  const budget = testBudget(test);
  const pace = new Pace(budget, limit);
  let startMs: number | undefined;
  const cutAt = (totals: SearchTotals): Reason | null =>
    cutOf(totals, budget, limit, deadline.spentMs(), startMs);
  const wouldPass = (totals: SearchTotals): boolean =>
    totals.runs > 0 && testVerdict(test, totals, [], cutAt(totals)).outcome === 'passed';
  let hasEnough = false;
  const isEnough: IsEnough = (soFar) => {
    hasEnough ||= limit !== null && deadline.spentMs() >= passingMs(limit) && wouldPass(soFar());
    return hasEnough;
  };
  const finder = new WitnessFinder(target, { test, listener, deadline });
  await finder.beforeSearch();
  const watched: SearchOptions = {
    ...options,
    afterPart: (soFar) => finder.afterBatch(soFar),
    onWorld(world, run) {
      // A run has its first pause soon after its start.
      startMs ??= world.config.startSeed === undefined ? 0 : deadline.spentMs();
      options.onWorld?.(world, run);
    },
    isWanted(run, violation) {
      listener.onRun?.(run);
      const mayWarn = violation === null && limit?.kind === 'timeout';
      const warning = mayWarn ? pace.warningAfter(run + 1, deadline.spentMs()) : null;
      if (warning !== null) listener.tell(warning);
      return true;
    },
  };
  const totals = await search(target, watched, isEnough);
  totals.witnesses = finder.witnesses;
  if (hasEnough || deadline.isOutOfTime()) totals.cut = cutAt(totals);
  if (totals.found === null) await makeExtraRuns(target, test, totals, deadline);
  listener.onSearched?.(totals);
  return totals;
}

/** They count as a part of the last run, so that the same `runs` repeats them. */
async function makeExtraRuns(
  target: Target,
  test: Test,
  totals: SearchTotals,
  deadline: Deadline,
): Promise<void> {
  const reasons = (): readonly Reason[] => {
    const verdict = testVerdict(test, totals, []);
    return verdict.outcome === 'inconclusive' ? verdict.reasons : [];
  };
  if (reasons().length === 0) return;
  const { subject } = target;
  // A run of programs is costly: it must fit into the time, and be able to change the verdict.
  const isCostly = nodeKindOf(subject).runsPrograms === true;
  if (isCostly && reasons().some(({ code }) => !rowOf(code).mayBeBadLuck)) return;
  const runs = extraRuns({ subject, search: searchFor(target), tally: totals.tally, reasons });
  const next = () => (isCostly && deadline.isOver() ? runs.return(null) : runs.next());
  const found = await drive({ next }, settlerOf(subject));
  totals.found = found && { ...found, run: totals.runs - 1 };
}

/** The command that finds the failure of a search again, without any file that it has saved. */
import { flagsText, scenarioFlags, type TestResult } from '../../pipeline/index.ts';
import { quoted, type Session } from '../terminal/index.ts';
import type { SearchFlags } from './flags.ts';

interface Searched
  extends Pick<TestResult, 'verdict'>, Partial<Pick<TestResult, 'totals' | 'failures'>> {
  readonly plan: { readonly file: string; readonly seed: string };
}

export type Rows = readonly (readonly [string, string])[];

/** Empty unless the search has failed. No command repeats a scenario from standard input. */
export function reproduceRows(
  { plan: { file, seed }, verdict, totals, failures = [] }: Searched,
  flags: SearchFlags,
  { call }: Session,
): Rows {
  if (verdict.outcome !== 'failed' || file === '-') return [];
  const { strategy, maxFailures, shrinkAttempts } = flags;
  // Another machine makes fewer runs in the same time, and after a fix --until-fail would not end.
  const isOpenEnded = totals !== undefined && (flags.time ?? flags.untilFail) !== undefined;
  const made = Math.max(totals?.runs ?? 1, ...failures.map(({ found }) => (found?.run ?? 0) + 1));
  const own = flagsText({
    seed,
    runs: flags.runs ?? (isOpenEnded && String(made)),
    strategy: strategy !== 'portfolio' && strategy,
    maxFailures,
    shrinkAttempts,
    regressions: failures.some(({ regressionFile }) => regressionFile) && flags.regressions,
  });
  return [['Reproduce', `${call} search ${quoted(file)}${own}${scenarioFlags(flags)}`]];
}

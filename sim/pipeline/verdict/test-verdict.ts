/** The verdict of a whole test, by what its entry point has asked for. */
import type { Reason } from '../../reasons/index.ts';
import type { SearchTotals } from '../find/totals.ts';
import type { SavedFailure } from '../save/save.ts';
import type { Test } from '../test.ts';
import { searchVerdict, type Verdict } from './verdict.ts';

export function testVerdict(
  test: Test,
  totals: SearchTotals,
  failures: readonly SavedFailure[],
  cut: Reason | null = totals.cut,
): Verdict {
  const { target, limit, options } = test;
  const [saved = null, ...others] = failures;
  const asked = { ...target, subject: test.asked ?? target.subject };
  return searchVerdict(asked, {
    totals,
    saved,
    others,
    cut,
    limit,
    options,
    reasons: saved === null ? (test.reasonsIn?.(totals.tally) ?? []) : [],
    isInterrupted: options.signal?.aborted === true,
  });
}

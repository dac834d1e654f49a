/** What a shrink removed from a test, and no edit can bring back because the trace lacks it. */
import type { Scenario } from '../scenario/index.ts';
import type { Trace } from '../trace/index.ts';
import { isUpTo, storedTrace } from './stored-run.ts';

/** Up to this release, only a search named its test, and a class's stall skipped its invariants. */
const LAST_WITHOUT_TESTS = '0.12.0';

/** Whether the check of a fix may have fewer nodes or invariants than the test that failed. */
export function mayLackItsTest(trace: Trace, { schedule, skip = [] }: Scenario): boolean {
  if (!isUpTo(storedTrace(trace).release, LAST_WITHOUT_TESTS)) return false;
  if (trace.footer?.search !== undefined) return skip.length > 0;
  // A property's stall may have shrunk to no steps at all.
  return schedule.length > 0 || trace.footer?.savedBy?.command === 'property';
}

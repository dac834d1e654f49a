/** Decides whether a test passed. Entry points only format the result of `verdictOf`. */
import { inconclusiveReasons, reason, type Reason, type Tally } from '../run/index.ts';
import type { Scenario } from '../scenario/index.ts';

/** The `verdict` of every command's JSON. docs/inconclusive.md describes it. */
export interface Verdict {
  readonly outcome: 'passed' | 'failed' | 'inconclusive' | 'interrupted';
  /** The distinct violations, including those that the scenario expects. */
  readonly failures: readonly Violated[];
  /** What was not tested. A verdict with a reason is never `passed`. */
  readonly reasons: readonly Reason[];
}

export interface Violated {
  readonly invariant: string;
  readonly message: string;
  readonly expected: boolean;
  readonly trace: string | null;
}

/** The runs of one scenario. */
interface Runs {
  readonly scenario: Scenario;
  readonly tally: Readonly<Tally>;
  readonly expectsViolation: boolean;
}

export interface Evidence {
  /** Absent if nothing could run, or if the verdicts of several scenarios are combined. */
  readonly runs?: Runs;
  readonly failures?: readonly Violated[];
  /** The reasons that the runs do not show, such as a limit that ended the search. */
  readonly reasons?: readonly Reason[];
  readonly isInterrupted?: boolean;
}

export function verdictOf(evidence: Evidence): Verdict {
  const { runs, failures = [], isInterrupted = false } = evidence;
  // A violation ends a search, so what had not happened by then is no reason.
  const untested = runs === undefined || failures.length > 0 ? [] : untestedIn(runs);
  const reasons = [...untested, ...(evidence.reasons ?? [])];
  if (failures.some(({ expected }) => !expected)) return { outcome: 'failed', failures, reasons };
  if (isInterrupted) return { outcome: 'interrupted', failures, reasons };
  return { outcome: reasons.length > 0 ? 'inconclusive' : 'passed', failures, reasons };
}

function untestedIn({ scenario, tally, expectsViolation }: Runs): Reason[] {
  if (!expectsViolation) return inconclusiveReasons(scenario, tally);
  return [reason('expected-violation-missing', { runs: tally.runs ?? 0 })];
}

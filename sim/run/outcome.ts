/** Compares the results of the invariants with the scenario's `expect`. */
import type { Expectation, Prepared } from '../scenario/index.ts';
import type { ScenarioRun } from '../trace/index.ts';
import { inconclusiveReasons } from './inconclusive.ts';
import { messagesOf } from './reasons.ts';
import { tallyRun } from './tally.ts';

/** What a scenario asks for. */
export type Asked = Pick<Prepared, 'expectation' | 'named'>;

/** The result of one invariant. `unknown` means that the run ended before it was decided. */
export interface InvariantResult {
  readonly id: string;
  readonly outcome: 'holds' | 'violated' | 'unknown';
}

/**
 * `passed`: every result is as expected. `failed`: an invariant that should hold was violated, or
 * an expected violation did not occur. `inconclusive`: the run ended before that was decided.
 */
type RunOutcome = 'passed' | 'failed' | 'inconclusive';

/**
 * `complete` means that the run was not interrupted and did not reach `max_events`. Only then does
 * a missing violation count as a failure.
 */
function compareWithExpectation(
  asked: Asked,
  verdicts: readonly InvariantResult[],
  complete: boolean,
): RunOutcome {
  const { expectation } = asked;
  const violated = verdicts.filter(({ outcome }) => outcome === 'violated');
  if (!violated.every(({ id }) => mayViolate(expectation, id))) return 'failed';
  const isMissing = violated.length === 0 && wantsViolation(expectation);
  if (isMissing) return complete ? 'failed' : 'inconclusive';
  return undecidedIn(asked, verdicts, complete).length > 0 ? 'inconclusive' : 'passed';
}

/** Returns the ids of the invariants that the run had to decide but did not. */
export function undecidedIn(
  { expectation, named }: Asked,
  verdicts: readonly InvariantResult[],
  complete: boolean,
): readonly string[] {
  const isViolated = verdicts.some(({ outcome }) => outcome === 'violated');
  const wanted = verdicts.filter(
    ({ id, outcome }) => outcome !== 'violated' && mayViolate(expectation, id),
  );
  // A run ends at its first violation, so other expected violations stay undecided.
  if (isViolated) return expectation.type === 'all' ? [] : wanted.map(({ id }) => id);
  if (wantsViolation(expectation)) return wanted.map(({ id }) => id);
  const open = verdicts.filter(({ outcome }) => outcome === 'unknown');
  // A complete run must decide the invariants that the scenario names, and at least one.
  const isBare = open.length === verdicts.length;
  return open.flatMap(({ id }) => (!complete || isBare || named.has(id) ? [id] : []));
}

/** Whether the scenario expects a violation of this invariant. */
export function mayViolate(expectation: Expectation, id: string): boolean {
  if (expectation.type === 'all') return expectation.outcome === 'violates';
  return expectation.of.get(id) === 'violates';
}

/** Whether the scenario expects any violation. */
export function wantsViolation(expectation: Expectation): boolean {
  if (expectation.type === 'all') return expectation.outcome === 'violates';
  return [...expectation.of.values()].includes('violates');
}

/** `unusable` means that a step of the schedule cannot be performed. */
export type RunEnding = RunOutcome | 'interrupted' | 'unusable';

/** The outcome of one run among many. Another run may cover what this one left untested. */
export function endingOf({ script, reason, verdicts }: ScenarioRun, prepared: Prepared): RunEnding {
  if (script !== null) return 'unusable';
  if (reason === 'interrupted') return 'interrupted';
  return compareWithExpectation(prepared, verdicts, reason !== 'events');
}

/** The outcome of a single run, which must cover everything that the scenario asks for. */
export function outcomeOf(run: ScenarioRun, prepared: Prepared): RunEnding {
  const ending = endingOf(run, prepared);
  return ending === 'passed' && inconclusiveRunReasons(run, prepared).length > 0
    ? 'inconclusive'
    : ending;
}

/** A violation ends a run, so what had not happened by then does not make it inconclusive. */
export function inconclusiveRunReasons(
  { violation, world }: ScenarioRun,
  prepared: Prepared,
): string[] {
  return violation === null
    ? messagesOf(inconclusiveReasons(prepared.scenario, tallyRun(prepared, world)))
    : [];
}

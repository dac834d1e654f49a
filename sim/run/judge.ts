/** Compares how invariants ended with what a scenario expects of them. */
import type { Expectation, Prepared } from '../scenario/index.ts';
import type { ScenarioRun } from '../trace/index.ts';
import { doubtsOf } from './doubts.ts';
import { tallyRun } from './tally.ts';

/** What a scenario asks for. */
export type Asked = Pick<Prepared, 'expectation' | 'named'>;

/** How one invariant ended; `unknown`: the run was over before it could say. */
export interface Judged {
  readonly id: string;
  readonly outcome: 'holds' | 'violated' | 'unknown';
}

/**
 * `passed`: everything is as expected. `failed`: an invariant is violated that had to hold, or one
 * held that had to be violated. `inconclusive`: the run ended before it could be told.
 */
type Judgement = 'passed' | 'failed' | 'inconclusive';

/**
 * Judges a run. `complete`: it was neither interrupted nor out of events, so that what did not
 * happen in it does not happen.
 */
function judge(asked: Asked, verdicts: readonly Judged[], complete: boolean): Judgement {
  const { expectation } = asked;
  const violated = verdicts.filter(({ outcome }) => outcome === 'violated');
  if (!violated.every(({ id }) => mayViolate(expectation, id))) return 'failed';
  const isMissing = violated.length === 0 && wantsViolation(expectation);
  if (isMissing) return complete ? 'failed' : 'inconclusive';
  return openIn(asked, verdicts, complete).length > 0 ? 'inconclusive' : 'passed';
}

/** The ids about which the run would have had to say more than it does. */
export function openIn(
  { expectation, named }: Asked,
  verdicts: readonly Judged[],
  complete: boolean,
): readonly string[] {
  const isViolated = verdicts.some(({ outcome }) => outcome === 'violated');
  const wanted = verdicts.filter(
    ({ id, outcome }) => outcome !== 'violated' && mayViolate(expectation, id),
  );
  // A run ends at its first violation: what was expected beside that one stays open.
  if (isViolated) return expectation.type === 'all' ? [] : wanted.map(({ id }) => id);
  if (wantsViolation(expectation)) return wanted.map(({ id }) => id);
  const open = verdicts.filter(({ outcome }) => outcome === 'unknown');
  // A run that took its time need not test everything, only what the scenario names; but something.
  const isBare = open.length === verdicts.length;
  return open.flatMap(({ id }) => (!complete || isBare || named.has(id) ? [id] : []));
}

/** Whether the scenario expects a violation of this invariant. */
export function mayViolate(expectation: Expectation, id: string): boolean {
  if (expectation.type === 'all') return expectation.outcome === 'violates';
  return expectation.of.get(id) === 'violates';
}

/** Whether something has to be violated. */
export function wantsViolation(expectation: Expectation): boolean {
  if (expectation.type === 'all') return expectation.outcome === 'violates';
  return [...expectation.of.values()].includes('violates');
}

/** `unusable`: a step of its script cannot be performed. */
export type RunEnding = Judgement | 'interrupted' | 'unusable';

/** How one of many runs ended: what it left untested, another may test. */
export function endingOf({ script, reason, verdicts }: ScenarioRun, prepared: Prepared): RunEnding {
  if (script !== null) return 'unusable';
  if (reason === 'interrupted') return 'interrupted';
  return judge(prepared, verdicts, reason !== 'events');
}

/** How a run that stands alone ended, held against what its scenario expects. */
export function outcomeOf(run: ScenarioRun, prepared: Prepared): RunEnding {
  const ending = endingOf(run, prepared);
  return ending === 'passed' && doubtsOfRun(run, prepared).length > 0 ? 'inconclusive' : ending;
}

/** A violation ends a run, so what had not happened by then is no reason for doubt. */
export function doubtsOfRun({ violation, world }: ScenarioRun, { scenario }: Prepared): string[] {
  return violation === null ? doubtsOf(scenario, tallyRun(scenario, world)) : [];
}

/** Compares how invariants ended with what a scenario expects of them. */
import type { Expectation, Prepared, Scenario } from '../scenario/index.ts';
import type { ScenarioRun } from '../trace/index.ts';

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

/** How a run ended, held against what its scenario expects. */
export function outcomeOf(
  { script, reason, verdicts }: ScenarioRun,
  prepared: Prepared,
): RunEnding {
  if (script !== null) return 'unusable';
  if (reason === 'interrupted') return 'interrupted';
  const judgement = judge(prepared, verdicts, reason !== 'events');
  const isOpen = judgement === 'passed' && missingRules(prepared.scenario) !== null;
  return isOpen ? 'inconclusive' : judgement;
}

/** Says which rules of a test its saved scenario cannot evaluate; null when there are none. */
export function missingRules({ test, name }: Scenario): string | null {
  // Released versions said this in the name.
  const [, file] =
    /^the programs of (.*) \(its rules are judged by the test only\)$/.exec(name) ?? [];
  if (file !== undefined) return `the rules of ${file} cannot be evaluated here: run that test`;
  if (test === undefined || test.rules.length === 0) return null;
  const rules = test.rules.map((title) => `"${title}"`).join(', ');
  const [what, uses] = test.rules.length === 1 ? ['rule', 'it uses'] : ['rules', 'they use'];
  return (
    `the ${what} ${rules} cannot be evaluated here, because ${uses} variables of ` +
    `${test.file}: run that test`
  );
}

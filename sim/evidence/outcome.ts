/** Compares the results of the invariants with the scenario's `expect`. */
import { reason as reasonOf, type Reason } from '../reasons/index.ts';
import type { Expectation, Prepared, Scenario } from '../scenario/index.ts';
import type { ScenarioRun } from '../trace/index.ts';

/** Returns the ids of the invariants that the run had to decide but did not. */
export function undecidedIn(
  { verdicts, reason }: ScenarioRun,
  { expectation, named }: Prepared,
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
  return open.flatMap(({ id }) => (reason === 'events' || isBare || named.has(id) ? [id] : []));
}

/** A search ends at its first violation, so it says nothing about further expected ones. */
export function unseenViolationGaps({ expect }: Scenario, violated: readonly string[]): Reason[] {
  if (typeof expect === 'string' || !violated.some((id) => expect[id] === 'violates')) return [];
  const invariants = Object.keys(expect).filter(
    (id) => expect[id] === 'violates' && !violated.includes(id),
  );
  return invariants.length === 0 ? [] : [reasonOf('expected-violation-unseen', { invariants })];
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

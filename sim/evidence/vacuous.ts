/** The invariants that hold vacuously: their monitors say that the run gave them no subject. */
import type { Tally } from '../engine/index.ts';
import { catalogue } from '../load/registry/index.ts';
import { reason, type Reason } from '../reasons/index.ts';
import { factsOf, promisesOf, type Scenario } from '../scenario/index.ts';
import { askedChecks, askedDecision } from './asked.ts';
import { featuresOf, featuresWithChecks } from './features.ts';
import { inEveryRun, runsByCheck, unjudgedRuns } from './outcomes.ts';

/** The ids of the invariants that were vacuous in some runs, and untested in all others. */
export function neverJudgedIn(tally: Readonly<Tally>): string[] {
  const unjudged = unjudgedRuns(tally);
  return Object.entries(runsByCheck(tally, 'nothing-to-check', 'vacuous'))
    .filter(([id, runs]) => runs + (unjudged[id] ?? 0) === tally.runs)
    .map(([id]) => id);
}

/** The invariants that had nothing to check in any run. Histories without a read have own gaps. */
export function vacuousWarnings(scenario: Scenario, tally: Readonly<Tally>): Reason[] {
  const withoutDecision = inEveryRun(tally, runsByCheck(tally, 'lacks', 'decision'));
  const told = [...withoutDecision, ...idleIn(scenario)];
  const others = neverJudgedIn(tally).filter(
    (id) => !told.includes(id) && !id.startsWith('history/'),
  );
  const gaps: Reason[] = [];
  if (withoutDecision.length > 0) {
    const data = { invariants: withoutDecision, ...askedDecision(scenario, withoutDecision) };
    gaps.push(reason('nothing-decided', data, { ...featuresOf(scenario, tally), ownCode: false }));
  }
  if (others.length > 0) {
    const data = { invariants: others, ...askedChecks(scenario, others) };
    gaps.push(reason('holds-vacuously', data, featuresWithChecks(scenario, tally, others)));
  }
  return gaps;
}

/** The invariants for which the options provide no subject, unless the scenario names them. */
function idleIn(scenario: Scenario): string[] {
  const { protocol, options, mutants, invariants: named = [] } = scenario;
  const entry = catalogue.protocols.get(protocol);
  if (entry === undefined) return [];
  const { idle } = promisesOf(entry, options, factsOf(scenario), mutants);
  return idle.filter((id) => !named.includes(id));
}

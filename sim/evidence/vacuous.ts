/** The invariants that hold vacuously: their monitors say that the run gave them no subject. */
import { countOf, namesIn, runFact } from '../engine/index.ts';
import type { RunFact, Tally, World } from '../engine/index.ts';
import { catalogue } from '../load/registry/index.ts';
import { reason, type Reason } from '../reasons/index.ts';
import { factsOf, promisesOf, type Scenario } from '../scenario/index.ts';
import { vacuousIn } from '../trace/index.ts';
import { featuresOf } from './features.ts';

/** `idle` are the invariants of a built-in protocol whose run decided nothing. */
export function vacuousFacts(world: World, idle: readonly string[]): RunFact[] {
  return [
    ...idle.map((id) => runFact('nothing-to-check', id)),
    ...vacuousIn(world, idle).map((id) => runFact('vacuous', id)),
  ];
}

/** The ids of the invariants that were vacuous in some runs, and untested in all others. */
export function neverJudgedIn(tally: Readonly<Tally>): string[] {
  return namesIn(tally, 'vacuous').filter(
    (id) => countOf(tally, 'vacuous', id) + countOf(tally, 'open', id) === tally.runs,
  );
}

/** Histories without a read, and runs without a decision, have older gaps of their own. */
export function vacuousWarnings(scenario: Scenario, tally: Readonly<Tally>): Reason[] {
  const idle = idleIn(scenario);
  const invariants = neverJudgedIn(tally)
    .filter((id) => !idle.includes(id))
    .filter(
      (id) => !id.startsWith('history/') && countOf(tally, 'nothing-to-check', id) !== tally.runs,
    );
  if (invariants.length === 0) return [];
  return [reason('holds-vacuously', { invariants }, featuresOf(scenario, tally))];
}

/** The invariants for which the options provide no subject, unless the scenario names them. */
function idleIn(scenario: Scenario): string[] {
  const { protocol, options, mutants, invariants: named = [] } = scenario;
  const entry = catalogue.protocols.get(protocol);
  if (entry === undefined) return [];
  const { idle } = promisesOf(entry, options, factsOf(scenario), mutants);
  return idle.filter((id) => !named.includes(id));
}

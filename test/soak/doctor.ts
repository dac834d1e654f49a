/** The doctor names the cause of every violation that a scenario of ours shows, and a cure. */
import { catalogue, scenarioFiles } from '../../sim/registry/index.ts';
import { prepare } from '../../sim/scenario/index.ts';
import { wantsViolation } from '../../sim/scenario/judge.ts';
import { ask, scenarioOf } from '../helpers/doctor.ts';

/** Throws when one of the first so many scenarios has no cause, or another one than its mutant. */
export function soakDoctor(amount: number, report: (done: number) => void): void {
  const violated = scenarioFiles('scenarios')
    .map(({ id, text }) => ({ id, scenario: scenarioOf(text) }))
    .filter(({ scenario }) =>
      wantsViolation(prepare(scenario, { seed: '1', catalogue }).expectation),
    );
  for (const [done, { id, scenario }] of violated.slice(0, amount).entries()) {
    const { answer, remedies } = ask('cause', scenario);
    const changes = remedies.map(({ change }) => change).join('; ');
    const isNamed = scenario.mutants.every((mutant) => changes.includes(mutant));
    if (answer !== 'no' || remedies.every(({ outcome }) => outcome === null) || !isNamed) {
      throw new Error(`${id}: its cause is not named, but "${changes}"`);
    }
    report(done + 1);
  }
}

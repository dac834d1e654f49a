/** The doctor names the cause of every violation that a scenario of ours shows, and a cure. */
import { join } from 'node:path';
import { scenarioFiles } from '../../sim/registry/index.ts';
import { catalogue } from '../../sim/registry/catalogue.ts';
import { openScenario } from '../../sim/run/open.ts';
import { wantsViolation } from '../../sim/run/judge.ts';
import { ask } from '../helpers/doctor.ts';

/** Throws when one of the first so many scenarios has no cause, or another one than its mutant. */
export async function soakDoctor(amount: number, report: (done: number) => void): Promise<void> {
  const unexplained: string[] = [];
  let done = 0;
  for (const { id, path, text } of scenarioFiles('scenarios')) {
    if (done === amount) break;
    const opened = await openScenario(text, join('scenarios', path), catalogue);
    if (!opened.ok) throw new Error(`${id} cannot be used: ${opened.problems[0]?.message}`);
    const { open } = opened;
    if (!wantsViolation(open.prepare('1').expectation)) continue;
    const { remedies } = ask('cause', open.scenario, open.catalogue);
    const changes = remedies.map(({ change }) => change).join('; ');
    const isNamed = open.scenario.mutants.every((mutant) => changes.includes(mutant));
    const isTried = remedies.some(({ outcome }) => outcome !== null);
    if (!isTried || !isNamed) unexplained.push(`${id}: its cause is not named, but "${changes}"`);
    done += 1;
    report(done);
  }
  if (unexplained.length > 0) throw new Error(unexplained.join('\n'));
}

/** `schism doctor` must name the cause of every violation in the shipped scenarios, and a fix. */
import { join } from 'node:path';
import { catalogue } from '../../sim/load/registry/catalogue.ts';
import { openScenario } from '../../sim/load/run/open.ts';
import { wantsViolation } from '../../sim/evidence/outcome.ts';
import { ask } from '../helpers/doctor.ts';
import { selfContainedScenarios } from '../helpers/scenarios.ts';
import type { Soak } from './soak.ts';

const files = selfContainedScenarios();

export const doctor: Soak = {
  what: 'scenarios; of each violation the doctor has to name the cause',
  amount: files.length,
  parts: (amount) => Math.min(amount, files.length),
  async run(index) {
    const { id, path, text } = files[index] as (typeof files)[number];
    const opened = await openScenario(text, join('scenarios', path), catalogue);
    if (!opened.ok) throw new Error(`${id} cannot be used: ${opened.problems[0]?.message}`);
    const { open } = opened;
    if (!wantsViolation(open.prepare('1').expectation)) return { done: 1 };
    const { remedies } = ask('cause', open.scenario, open.catalogue);
    const changes = remedies.map(({ change }) => change).join('; ');
    const isNamed = open.scenario.mutants.every((mutant) => changes.includes(mutant));
    const isTried = remedies.some(({ outcome }) => outcome !== null);
    const alarms = isTried && isNamed ? [] : [`${id}: its cause is not named, but "${changes}"`];
    return { done: 1, alarms };
  },
};

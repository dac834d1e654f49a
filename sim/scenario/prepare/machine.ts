/** Decides which harsh behaviours the machines have in one run. */
import { mixString, valueOf } from '../../engine/index.ts';
import { behaviourNames, machineBehaviours } from '../schema/machine.ts';
import type { MachineBehaviour, MachinePlan } from '../schema/machine.ts';
import type { Scenario } from '../schema/scenario.ts';

/**
 * A hand-written timeline relies on exact times, and on `kill` causing refused connections. These
 * behaviours would break that, so they are chosen at random only under a fault model.
 */
const ONLY_WITH_MODEL: readonly MachineBehaviour[] = ['late_chunks', 'proxied_ports'];

/** Each behaviour has its own random key, so adding one does not change the others. */
export function drawMachine(scenario: Scenario, seed: string): MachinePlan {
  const { machine = 'harsh', allowed_faults: model } = scenario;
  const decide = (name: MachineBehaviour) => {
    if (machine === 'mild') return false;
    const stated = machine === 'harsh' ? undefined : machine[name];
    if (model === undefined && ONLY_WITH_MODEL.includes(name)) return stated ?? false;
    const key = mixString(mixString(0x6d_6163, seed), name);
    return stated ?? valueOf(key, 1000) < machineBehaviours[name].share * 1000;
  };
  return Object.fromEntries(behaviourNames.map((name) => [name, decide(name)])) as MachinePlan;
}

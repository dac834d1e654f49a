/** Decides which harsh behaviours the machines have in one run. */
import { mixString, valueOf } from '../../engine/index.ts';
import { hasReplicas } from '../schema/adapter.ts';
import {
  behaviourNames,
  fixedSettings,
  kernelBehaviours,
  machineBehaviours,
} from '../schema/machine.ts';
import type { MachineBehaviour, MachinePlan } from '../schema/machine.ts';
import type { Scenario } from '../schema/scenario.ts';

/**
 * A hand-written timeline relies on exact times, and on `kill` causing refused connections. These
 * behaviours would break that, so they are chosen at random only under a fault model.
 */
const ONLY_WITH_MODEL: readonly MachineBehaviour[] = ['late_chunks', 'proxied_ports'];

/** Failures were saved before these existed. */
const LATER: readonly MachineBehaviour[] = ['cut_writes', 'slow_storage', 'new_pids', 'new_ports'];

/** Slow storage changes every step of a run, so most runs of replicas have the usual speed. */
const SLOW_STORAGE_SHARE = 0.33;

/** Each behaviour has its own random key, so adding one does not change the others. */
export function drawMachine(
  scenario: Scenario,
  seed: string,
  hasExecutables = false,
  hasServers = false,
  testsServers = false,
): MachinePlan {
  const { machine = 'harsh', allowed_faults: model } = scenario;
  const {
    linux,
    spares_servers: sparesServers,
    ...settings
  } = typeof machine === 'string' ? {} : machine;
  // A failure that was saved before the kernel had choices states all the other behaviours.
  const isWhole = behaviourNames.every(
    (one) => one in settings || LATER.includes(one) || kernelBehaviours.includes(one),
  );
  const decide = (name: MachineBehaviour) => {
    const hasKernel = hasExecutables || (hasServers && name === 'blocking_syncs');
    if (machine === 'mild' || (!hasKernel && kernelBehaviours.includes(name))) return false;
    const stated = (settings as Partial<MachinePlan>)[name];
    if (isWhole || (linux === true && name === 'proxied_ports')) return stated ?? false;
    if (model === undefined && ONLY_WITH_MODEL.includes(name)) return stated ?? false;
    const key = mixString(mixString(0x6d_6163, seed), name);
    const isOfReplicas = name === 'slow_storage' && hasReplicas(scenario.adapter_workload);
    const share = isOfReplicas ? SLOW_STORAGE_SHARE : machineBehaviours[name].share;
    return stated ?? valueOf(key, 1000) < share * 1000;
  };
  const plan = Object.fromEntries(behaviourNames.map((name) => [name, decide(name)]));
  // A saved failure without this key was found while servers under test were spared.
  const spared = testsServers && { spares_servers: sparesServers ?? isWhole };
  const kept = fixedSettings.filter((name) => (settings as Partial<MachinePlan>)[name]);
  const details = Object.fromEntries(kept.map((name) => [name, true]));
  return { ...plan, ...(linux !== undefined && { linux }), ...spared, ...details } as MachinePlan;
}

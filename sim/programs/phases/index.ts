/** Adds setup and readiness to the catalogue entry of the programs. */
import { ModuleError, NotSimulatedError, type WorldConfig } from '../../engine/index.ts';
import { drawMachine, type ProtocolEntry, type Scenario } from '../../scenario/index.ts';
import type { NodeSpec } from '../protocol.ts';
import { runSetup } from './setup.ts';
import { neverListening, Startup } from './startup.ts';
import type { Prepared, Role } from './state.ts';

interface Learned {
  readonly prepared: ReadonlyMap<string, Prepared>;
  /** The programs that never listen. */
  readonly excused: ReadonlySet<string>;
  /** Why the setup failed. Each run throws it, where callers expect the errors of programs. */
  readonly error?: Error;
}

/** A test opens its programs several times for the determinism check, but the setup runs once. */
const learned = new WeakMap<object, Learned>();

export function phasesOf(
  specs: readonly NodeSpec[],
  setup: NodeSpec | undefined,
  cluster: object,
): Pick<ProtocolEntry, 'configure' | 'awaitReady'> {
  const apply = (prepared: Learned['prepared']) => {
    for (const { id, role } of specs) (role as Role).prepared = prepared.get(id);
  };
  const learn = (plain: WorldConfig): Learned => {
    try {
      const prepared = runSetup(specs, setup, plain);
      apply(prepared);
      return { prepared, excused: neverListening(specs, plain) };
    } catch (error) {
      if (!(error instanceof NotSimulatedError || error instanceof ModuleError)) throw error;
      return { prepared: new Map(), excused: new Set(), error };
    }
  };
  let known: Learned | undefined;
  let startup: Startup;
  return {
    configure(config, scenario) {
      if (known === undefined) {
        known = learned.get(cluster) ?? learn(plainWorld(config, scenario));
        learned.set(cluster, known);
        apply(known.prepared);
        startup = new Startup(specs, known.excused);
      }
      // Without its setup a program may fail at once, and that must not count as a violation.
      if (known.error !== undefined) return { ...config, invariants: [] };
      return { ...config, startup: (world) => startup.advance(world) };
    },
    awaitReady(world) {
      if (known?.error !== undefined) throw known.error;
      startup.finish(world);
    },
  };
}

/** A world without faults or harsh behaviours, which is the same for every seed. */
export function plainWorld(config: WorldConfig, scenario: Scenario): WorldConfig {
  const options = drawMachine({ ...scenario, machine: 'mild' }, '');
  const network = { ...config.network, lossPpm: 0, duplicatePpm: 0 };
  return { ...config, seed: 'start-up', options, network, director: null };
}

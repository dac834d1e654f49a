/** Decides when a machine shows a harsh but legal behaviour, such as splitting a write. */
import type {
  ALL_THREADS as ALL_IN_SCENARIOS,
  EVERY_VISIT as IN_SCENARIOS,
  MachineBehaviour,
  MachinePlan,
  RareBehaviour,
  Scenario,
} from '../../scenario/index.ts';
import { Machine } from './clocks.ts';
import type { World } from './part.ts';

/**
 * One host's behaviours in a run: `true` for any occasion, or the numbers of the allowed occasions.
 */
export type HostPlan = Readonly<Partial<Record<keyof MachinePlan, true | readonly number[]>>> & {
  /** The only calls that a test's client on this host makes. */
  readonly calls?: readonly PlannedCall[];
  /** The only ids for which `isRemoved` is false on this host. */
  readonly keptRequests?: readonly string[];
  readonly load?: LoadPlan;
};

/** This layer may take only types from scenarios, so the type keeps the two equal. */
export const EVERY_VISIT: typeof IN_SCENARIOS = 2_000_000_000;
export const ALL_THREADS: typeof ALL_IN_SCENARIOS = 4_000_000_000;

/** How a test's clients call. They all have the same `salt`. */
export interface LoadPlan {
  readonly kind: NonNullable<Scenario['load']>;
  readonly salt: number;
}

/** A call of a client function: the client's uptime in microseconds, and its `draws`. */
export interface PlannedCall {
  readonly at: number;
  readonly draws: number;
}

/** The ids for which `isRemoved` has returned false, the latest first. */
export interface RemovableIds {
  readonly id: string;
  readonly earlier: RemovableIds | undefined;
}

export function planFor(machine: MachinePlan, host: string): HostPlan {
  const own = Object.entries(machine).map(([behaviour, setting]) => {
    const here =
      typeof setting === 'boolean' ? setting : Object.hasOwn(setting, host) && setting[host];
    return [behaviour, here] as const;
  });
  return Object.fromEntries(own.filter(([, here]) => here !== false));
}

interface Process {
  readonly world: World;
  readonly startOptions: { readonly seed: number; readonly harsh?: HostPlan };
}

/** It holds no closure, because the snapshot of a Linux node may have to copy it. */
export class Occasion {
  private readonly process: Process;
  private readonly behaviour: MachineBehaviour;
  private readonly nth: number;
  private readonly source: Machine;

  constructor(process: Process, behaviour: MachineBehaviour, nth: number) {
    [this.process, this.behaviour, this.nth] = [process, behaviour, nth];
    this.source = new Machine(seedOf(process.startOptions.seed, `${behaviour} ${nth}`));
  }
  /** An integer in [0, bound). */
  draw(bound: number): number {
    return Math.floor(this.source.random() * bound);
  }
  /** Reports what happened. The shrinker can keep or remove only occasions that were reported. */
  report(text: string, rare?: RareBehaviour): void {
    const { process, behaviour, nth } = this;
    process.world.reportHarsh({ behaviour, nth, text, ...(rare && { rare }) });
  }
}

export class Harsh {
  private readonly process: Process;
  private readonly counts = new Map<MachineBehaviour, number>();

  constructor(process: Process) {
    this.process = process;
  }

  isOn(behaviour: keyof MachinePlan): boolean {
    return this.process.startOptions.harsh?.[behaviour] !== undefined;
  }

  /**
   * Counts an occasion for a behaviour, and selects it with probability 1/`odds`. Returns null if
   * it is not selected. The random values depend only on the seed and the occasion's number, so
   * removing one occasion does not change the others.
   */
  occasion(behaviour: MachineBehaviour, odds = 1): Occasion | null {
    const { process, counts } = this;
    const setting = process.startOptions.harsh?.[behaviour];
    if (setting === undefined) return null;
    const nth = (counts.get(behaviour) ?? 0) + 1;
    counts.set(behaviour, nth);
    if (setting !== true && !setting.includes(nth)) return null;
    const occasion = new Occasion(process, behaviour, nth);
    return occasion.draw(odds) !== 0 && setting === true ? null : occasion;
  }
}

/** FNV-1a. The engine's hashes would bring the whole engine into the realm's bundle. */
function seedOf(seed: number, name: string): number {
  let hash = seed;
  for (let i = 0; i < name.length; i++) hash = Math.imul(hash ^ name.charCodeAt(i), 0x0100_0193);
  return hash;
}

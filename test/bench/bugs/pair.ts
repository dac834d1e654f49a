/** A pair is a cluster with one bug, and the same cluster with the fix. */
import type { FaultName } from '../../../sim/faults/index.ts';
import {
  simulate,
  type ProgramOptions,
  type SimulateOptions,
} from '../../../sim/frontends/simulate/index.ts';

type Rules<Name extends string> = NonNullable<SimulateOptions<Name>['always']>;

export type Version = 'buggy' | 'fixed';

export interface Pair<Name extends string = string> {
  /** The source is `<folder>/<name>.ts`. */
  readonly name: string;
  readonly cause: string;
  /** A program without `run` runs the pair's source, with its name as the argument. */
  readonly programs: Readonly<Record<Name, Partial<ProgramOptions>>>;
  readonly faults: Readonly<Partial<Record<FaultName, true | readonly NoInfer<Name>[]>>>;
  readonly always?: Rules<Name>;
  readonly eventually?: Rules<Name>;
  readonly finally?: NonNullable<SimulateOptions['finally']>;
  readonly duration?: string;
}

/** Returns a function that defines pairs whose sources are in `folder`. */
export function pairsIn(folder: string) {
  const path = (file: string) => `./${folder}/${file}`;
  return <const Name extends string>(pair: Pair<Name>): Pair => {
    const programs = Object.entries<Partial<ProgramOptions>>(pair.programs).map(([name, one]) => {
      const { run = `${pair.name}.ts`, next = [] } = one;
      if (typeof run !== 'string') return [name, one];
      return [name, { ...one, run: path(run), next: next.map(path), args: [name] }];
    });
    return { ...pair, programs: Object.fromEntries(programs) };
  };
}

/** Searches one half of a pair. Call `simulate` only here: paths are relative to its caller. */
export function simulatePair(pair: Pair, version: Version, more: Partial<SimulateOptions>) {
  return simulate({ ...testOf(pair, version), ...more });
}

/** Its paths are relative to this folder. */
export function testOf(pair: Pair, version: Version) {
  const { name: _name, cause: _cause, programs, ...options } = pair;
  const env = { FIXED: version === 'fixed' ? '1' : '0' };
  const withEnv = Object.entries(programs).map(([name, one]) => [
    name,
    typeof one.run === 'string' ? { ...one, env } : one,
  ]);
  return { ...options, programs: Object.fromEntries(withEnv) };
}

type Machines = readonly Readonly<Record<string, unknown>>[];

/** Whether no value occurs twice in the lists that the machines observe as `field`. */
export function isUnique(machines: Machines, field: string): boolean {
  const values = machines.flatMap((machine) => machine[field] ?? []);
  return new Set(values).size === values.length;
}

/** The first machine's number; NaN, which fails every comparison, while there is none. */
export const numberAt = (machines: Machines, field: string) => Number(machines[0]?.[field]);

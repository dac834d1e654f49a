/** What a program written for release 35beddcf adds to that of e6be4aa7, which it could use too. */
import { join } from 'node:path';
import * as fc from 'fast-check';
import { simulate, type SimulatedHost } from 'schism';
import { termination, type StatedBounds, type TerminationOptions } from 'schism/engine';
import { schedules, subject } from 'schism/property';
import { postgres } from 'schism/stand-ins';
import { program as earlier } from '../e6be4aa7/program.ts';
import * as early from './early.mjs';

type Maybe<Value> = Value | undefined;

/** Each reader states the type of every field that it reads. */
export const readers = {
  bounds: (it: StatedBounds): Maybe<number> => it.losses,
  termination: (it: TerminationOptions): [boolean, Maybe<number>] => [
    it.needsOnlyQuorum,
    it.withinMs,
  ],
  host: (it: SimulatedHost<string, number>): Promise<number | null> => it.disk.readAsync(),
};

export function withDatabase(): Promise<object> {
  return simulate({ programs: { db: postgres() }, faults: { 'one-sided-break': ['db'] } });
}

export async function program(): Promise<object> {
  const ends = termination((state: { value: number | null }) => state.value !== null, {
    needsOnlyQuorum: false,
  });
  const scenario = {
    protocol: join(import.meta.dirname, 'early.mjs'),
    cluster_config: { nodes: 3 },
    bounds: { crashes: 1, losses: 0 },
  };
  const wrong = fc.property(schedules(subject(scenario, early)), (run) => run.holds());
  const { counterexample } = fc.check(wrong, { seed: 1, numRuns: 1000, endOnFailure: true });
  return {
    ...(await earlier()),
    termination: [ends.id, ends.kind],
    ofFunction: counterexample?.[0].violation?.invariant,
  };
}

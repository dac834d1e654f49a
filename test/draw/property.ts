/** The property: no run of a drawn world violates what its protocol promises. */
import * as fc from 'fast-check';
import type { Violation, World } from '../../sim/engine/index.ts';
import type { ProtocolEntry } from '../../sim/scenario/index.ts';
import { played, type Effort } from './play.ts';
import { breaksPromise, refuseIdleVerdicts } from './promised.ts';
import { worldsOf, type DrawnWorld } from './worlds.ts';

export interface Draws {
  readonly seed: number;
  readonly count: number;
  readonly effort: Effort;
  /** Bugs to switch on, with which the property should fail. */
  readonly mutants?: readonly string[];
}

export interface Outcome {
  readonly draws: number;
  readonly runs: number;
  readonly events: number;
  /** The runs that violated a default check which is not promised in their world. */
  readonly excused: number;
  /** What failed, the command that repeats it, and its scenario. Null if nothing failed. */
  readonly failure: string | null;
}

export async function searchDrawnWorlds(entry: ProtocolEntry, draws: Draws): Promise<Outcome> {
  const { seed, count, effort, mutants } = draws;
  const totals = { draws: 0, runs: 0, events: 0, excused: 0 };
  const keepsPromises = async (world: DrawnWorld, runSeed: number): Promise<void> => {
    const isWanted = (violation: Violation): boolean => {
      const isBroken = breaksPromise(world.subject, violation);
      if (!isBroken) totals.excused++;
      return isBroken;
    };
    totals.draws++;
    const onEnd = (ended: World): void => refuseIdleVerdicts(world.subject, ended);
    const playing = { seed: runSeed, effort, isWanted, onEnd };
    const { runs, events, failure } = await played(world, playing);
    totals.runs += runs;
    totals.events += events;
    if (failure !== null) throw new Error(failure);
  };
  const worlds = worldsOf(entry, mutants && { mutants });
  // A smaller scenario has other runs, so `schism search` shrinks the failing run instead.
  const options = { seed, numRuns: count, unbiased: true, endOnFailure: true };
  const property = fc.asyncProperty(worlds, fc.nat(9999), keepsPromises);
  const { failed, errorInstance } = await fc.check(property, options);
  return { ...totals, failure: failed ? (errorInstance as Error).message : null };
}

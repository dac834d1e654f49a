/** The property: a search of a drawn world finds no violation of what its protocol promises. */
import * as fc from 'fast-check';
import { searchFor } from '../../sim/pipeline/target.ts';
import type { Subject } from '../../sim/load/run/index.ts';
import type { ProtocolEntry } from '../../sim/scenario/index.ts';
import { exploreBatch } from '../../sim/search/index.ts';
import { worldsOf } from './worlds.ts';

/** A search ends after `runs`, or after `work`, which is about its number of events. */
export interface Effort {
  readonly runs: number;
  readonly work: number;
}

/** Most failures come early, so many short searches find more than a few long ones. */
export const SHORT: Effort = { runs: 64, work: 40_000 };
/** A bug that needs several rare steps in one run, such as a stale read, takes thousands. */
export const DEEP: Effort = { runs: 4000, work: 2_000_000 };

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
  /** What failed, the command that repeats it, and its scenario. Null if nothing failed. */
  readonly failure: string | null;
}

export function searchDrawnWorlds(entry: ProtocolEntry, draws: Draws): Outcome {
  const { seed, count, effort, mutants } = draws;
  const totals = { draws: 0, runs: 0, events: 0 };
  const property = fc.property(worldsOf(entry, mutants), fc.nat(9999), (subject, searchSeed) => {
    const { runs, events } = searchWorld(subject, String(searchSeed), effort);
    totals.draws++;
    totals.runs += runs;
    totals.events += events;
  });
  // A smaller scenario has other runs, so `schism search` shrinks the failing run instead.
  const options = { seed, numRuns: count, unbiased: true, endOnFailure: true };
  const { failed, errorInstance } = fc.check(property, options);
  return { ...totals, failure: failed ? (errorInstance as Error).message : null };
}

/** Throws if a run fails, or if the simulator does. */
function searchWorld(subject: Subject, seed: string, { runs, work }: Effort) {
  const failure = (what: string, failing: number): Error =>
    new Error(
      `${what}\nSave this as drawn.yaml, and run: ` +
        `npm run sim -- search drawn.yaml --seed ${seed} --runs ${failing}\n${subject.text}`,
    );
  let explored;
  try {
    explored = exploreBatch({ ...searchFor({ subject, seed }), batchWork: work }, 0, runs);
  } catch (error) {
    throw failure(
      String((error as Error).stack)
        .split('\n', 4)
        .join('\n'),
      runs,
    );
  }
  const { found } = explored;
  if (found === null) return explored;
  throw failure(`${found.violation.invariant}: ${found.violation.message}`, found.run + 1);
}

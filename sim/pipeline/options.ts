/**
 * The options of a test. Each has one name and one meaning at every entry point, which picks those
 * that apply to it. On the command line, `requireAllRuns` is `--require-all-runs`.
 */
import { z } from 'zod';
import { statedBounds, hint, machineConfig, statedFaults, strictValue } from '../scenario/index.ts';
import type { MachineConfig, MachineName } from '../scenario/index.ts';
import { MOST_JOBS } from '../support/threads/index.ts';
import { duration } from '../support/values/index.ts';
import { randomStrategies } from './find/strategies.ts';

export const MOST_FAILURES = 1000;

/** A count often comes from an environment variable, so it may be a string. */
const count = (most: number) => z.coerce.number().pipe(z.int().min(1).max(most));

/** A flag gives the name `linux`, which a scenario takes as it is. */
const machine: z.ZodType<MachineName | MachineConfig> = machineConfig;

export const testOptions = z
  .strictObject({
    runs: count(Number.MAX_SAFE_INTEGER),
    /** A limit of real time for searching and shrinking. It is parsed to microseconds. */
    time: duration,
    seed: z.union([z.number(), z.string().min(1).max(100)]),
    jobs: count(MOST_JOBS),
    strategy: z.enum(randomStrategies),
    /** Replaces the scenario's fault model. */
    faults: statedFaults,
    /** Each replaces the same one of the scenario's `bounds`. */
    bounds: statedBounds,
    /** Replaces the scenario's `machine`. */
    machine,
    /** Invariants that are not checked, in addition to those that the scenario skips. */
    skip: z.array(z.string()),
    /** The executables of real servers: `path`, or `program=path`. */
    bin: z.array(z.string()),
    /** Replaces the scenario's `strict`. */
    strict: strictValue,
    requireAllRuns: z.boolean(),
    /** The search ends once it has this many distinct failures. */
    maxFailures: count(MOST_FAILURES),
    /** This many failures of one invariant are shrunk, and the shortest is reported. */
    shrinkAttempts: count(MOST_FAILURES),
    /** The folder of kept failures. */
    regressions: z.string().min(1),
    /** The folder or file for the trace of a failure. */
    out: z.string(),
    signal: z.instanceof(AbortSignal),
  })
  .partial();

export type TestOptions = z.output<typeof testOptions>;
export type OptionName = keyof TestOptions;

/** A message for each key of `given` that the function `entryPoint` does not know. */
export function unknownOptions(
  entryPoint: string,
  given: object,
  known: readonly string[],
): string[] {
  return Object.keys(given)
    .filter((name) => !known.includes(name))
    .map((name) => `${entryPoint} has no option "${name}"${hint(name, known)}`);
}

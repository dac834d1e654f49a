/** Converts the shared flags to the options of the pipeline. */
import { MOST_FAILURES, portfolioNamed, type TestOptions } from '../../pipeline/index.ts';
import { MOST_JOBS } from '../../support/threads/index.ts';
import { attempts, type TestFlags } from '../terminal/index.ts';
import { parseFaults } from './faults.ts';
import { machineNamed } from './machine.ts';
import { milliseconds, MOST_RUNS, wholeNumber } from './numbers.ts';
import { boundNames, largestBound } from '../../scenario/index.ts';
import { parseBounds } from './bounds.ts';

/**
 * Appends each mistake to `problems`, and leaves that option out. `otherStrategies` are names that
 * the command handles by itself.
 */
export function optionsOf(
  flags: TestFlags,
  problems: string[],
  otherStrategies: readonly string[] = [],
): TestOptions {
  const attempt = attempts(problems);
  const read = <Value>(text: string | undefined, parse: (text: string) => Value) =>
    text === undefined ? undefined : (attempt(() => parse(text)) ?? undefined);
  const count = (flag: string, most: number) => (text: string) => wholeNumber(flag, text, most);
  return {
    runs: read(flags.runs, count('--runs', MOST_RUNS)),
    time: read(flags.time, (text) => Math.round(1000 * milliseconds('--time', text))),
    seed: flags.seed,
    jobs: read(flags.jobs, count('--jobs', MOST_JOBS)),
    maxFailures: read(flags.maxFailures, count('--max-failures', MOST_FAILURES)),
    shrinkAttempts: read(flags.shrinkAttempts, count('--shrink-attempts', MOST_FAILURES)),
    strategy: read(flags.strategy, (name) => portfolioNamed(name, otherStrategies).name),
    machine: read(flags.machine, machineNamed),
    faults: read(flags.faults, parseFaults),
    bounds: read(flags.bounds, (text) => parseBounds(text, boundNames, largestBound)),
    skip: flags.skip && [...flags.skip],
    bin: flags.bin && [...flags.bin],
    strict: flags.strict,
    requireAllRuns: flags.requireAllRuns,
    regressions: flags.regressions,
    out: flags.out,
  };
}

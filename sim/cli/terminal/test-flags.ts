/** The flags that several commands share. Each is an option of `sim/pipeline/options.ts`. */
import { Option } from 'commander';
import { collect } from './jobs.ts';

export interface TestFlags {
  readonly runs?: string | undefined;
  readonly time?: string | undefined;
  readonly seed?: string | undefined;
  readonly jobs?: string | undefined;
  readonly strategy?: string | undefined;
  readonly faults?: string | undefined;
  readonly bounds?: string | undefined;
  readonly machine?: string | undefined;
  readonly skip?: readonly string[] | undefined;
  readonly bin?: readonly string[] | undefined;
  readonly strict?: boolean | undefined;
  readonly requireAllRuns?: boolean | undefined;
  readonly maxFailures?: string | undefined;
  readonly shrinkAttempts?: string | undefined;
  readonly regressions?: string | undefined;
  readonly out?: string | undefined;
  /** Only commands write JUnit. In a test, the runner does. */
  readonly junit?: string | undefined;
}

const FLAGS: Record<keyof TestFlags, readonly [syntax: string, help: string]> = {
  runs: ['-n, --runs <number>', 'the number of runs'],
  time: [
    '-t, --time <duration>',
    'a time limit, such as 60s; the result then depends on machine speed',
  ],
  seed: ['-s, --seed <seed>', "a number (42, 0x2a) or any word; overrides the scenario's seed"],
  jobs: [
    '-j, --jobs <number>',
    'number of threads; it does not affect the result (default: all CPU cores)',
  ],
  strategy: ['--strategy <name>', 'one search strategy instead of the mix of all'],
  faults: [
    '--faults <model>',
    'inject only these faults, optionally into named nodes: kill:worker,partition',
  ],
  bounds: [
    '--bounds <list>',
    'the most that a run may have, such as crashes=1,restarts=0,epochs=3',
  ],
  machine: [
    '--machine <name>',
    'for programs: harsh (default), linux (only what Linux does with ext4 and Ethernet) or mild',
  ],
  skip: ['--skip <invariant>', 'do not check this invariant; may be repeated'],
  bin: ['--bin <path>', 'another build of an executable; with several, program=path'],
  strict: [
    '--strict',
    'be inconclusive with a gap, such as a check without evidence; includes --require-all-runs',
  ],
  requireAllRuns: ['--require-all-runs', 'be inconclusive if --time ends the search early'],
  maxFailures: ['--max-failures <number>', 'look for up to this many distinct failures'],
  shrinkAttempts: [
    '--shrink-attempts <number>',
    'find and shrink this many violations, and save the shortest (default: 1)',
  ],
  regressions: ['--regressions <folder>', 'keep each failure in this folder, and try those first'],
  out: [
    '-o, --out <path>',
    'the folder or file for the failing scenario and trace (default: out/)',
  ],
  junit: ['--junit <file>', 'write the results as JUnit XML, for CI'],
};

/** For `Command.addOption`. A command passes `help` to state its own default. */
export function testFlag(name: keyof TestFlags, help = FLAGS[name][1]): Option {
  const option = new Option(FLAGS[name][0], help);
  return name === 'skip' || name === 'bin' ? option.argParser(collect) : option;
}

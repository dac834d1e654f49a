/** The options and help of `schism run`, the default command. */
import { existsSync } from 'node:fs';
import type { Command } from 'commander';
import { nearest } from '../../support/suggest/index.ts';
import {
  collect,
  helpAfterOptions,
  sessionOf,
  testFlag,
  hintForWord,
  UsageError,
  type Io,
} from '../terminal/index.ts';
import type { RunFlags } from './flags.ts';

export function registerRun(program: Command, io: Io): void {
  program
    .command('run', { isDefault: true })
    .summary('run scenarios and report what happened (the default)')
    .description(
      'Runs each scenario once. Prints a timeline of what happened and the verdict of every ' +
        'invariant, and saves a trace that you can replay.',
    )
    .argument('<files...>', 'scenario files (YAML); - reads standard input')
    .addOption(testFlag('seed'))
    .addOption(testFlag('runs', 'run this many seeds; count violations and estimate figures'))
    .option('--set <key=values>', 'give a key each of these values; may be repeated', collect)
    .option('--csv <path>', 'write the figures of each run as a row of this file')
    .option('--report <path>', 'write an HTML page with plots of the figures')
    .addOption(testFlag('out', 'the file or folder for the whole trace (default: out/)'))
    .option('--no-trace', 'do not save a trace')
    .option('--no-html', 'do not write an HTML report for a violation')
    .option('--log <path>', "write the run's log as JSON lines to this file or folder")
    .option('--metrics <path>', "write the run's metrics in Prometheus's text format")
    .addOption(testFlag('junit'))
    .addOption(testFlag('time', 'a limit of real time for each scenario, such as 60s'))
    .addOption(testFlag('faults', 'draw faults of these kinds: kill:worker,partition'))
    .addOption(testFlag('machine'))
    .addOption(testFlag('skip'))
    .addOption(testFlag('bin'))
    .addOption(testFlag('bounds'))
    .addOption(testFlag('strict'))
    .addOption(testFlag('requireAllRuns', 'be inconclusive if --time ends --runs early'))
    .addOption(testFlag('jobs'))
    .addOption(testFlag('regressions'))
    .option('--json', 'print only the result, as JSON')
    .option('-q, --quiet', 'print one line for each scenario')
    .option('-v, --verbose', 'print every event; -vv also prints state changes', increase, 0)
    .addHelpText('after', help)
    .action(async (files: string[], _flags: object, command: Command) => {
      const flags = command.optsWithGlobals<RunFlags>();
      rejectMisspelledCommand(files[0] as string, program);
      const { runCommand } = await import('./command.ts');
      io.exit(await runCommand(files, flags, sessionOf(io, flags)));
    });
}

/** `run` is the default command, so it also receives misspelled command names. */
function rejectMisspelledCommand(word: string, program: Command): void {
  if (!/^\w+$/.test(word) || existsSync(word)) return;
  const hint = hintForWord(word);
  if (hint !== null) throw new UsageError(`there is no command or file ${word}; ${hint}`);
  const names = program.commands.map((command) => command.name());
  const near = nearest(word, names);
  if (near === null) return;
  throw new UsageError(`there is no file ${word}; did you mean the command ${near}?`);
}

function increase(_value: string, before: number): number {
  return before + 1;
}

const help = helpAfterOptions({
  examples: [
    ['Run a scenario', 'schism scenarios/split-brain.yaml'],
    ['Use another seed, and print every event', 'schism scenarios/split-brain.yaml --seed 7 -v'],
    ['Run 100 seeds', 'schism scenarios/split-brain.yaml --runs 100'],
    ['Compare two protocols', 'schism scenarios/studies/messages.yaml --set protocol=raft,pbft'],
    ['Write results for CI', 'schism run scenarios/split-brain.yaml --quiet --junit out/junit.xml'],
  ],
  notes: [
    'The seed comes from --seed, the scenario or SCHISM_SEED, in that order. Otherwise it is ' +
      'random. It is always printed: the same scenario, seed and Schism version reproduce the ' +
      'same run.',
    'Several --set give every combination of their values. Each gets the same seeds: 10, unless ' +
      'you pass --runs.',
  ],
  exitCodes: {
    0: 'passed (this includes a violation that the scenario expects)',
    1: 'an invariant was violated, or an expected violation did not occur',
    2: 'invalid scenario or options',
    3: 'inconclusive',
  },
});

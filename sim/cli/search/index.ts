/** The options and help of `schism search`. */
import type { Command } from 'commander';
import {
  helpAfterOptions,
  testFlag,
  sessionOf,
  verboseOption,
  type Io,
} from '../terminal/index.ts';
import type { SearchFlags } from './flags.ts';

export function registerSearch(program: Command, io: Io): void {
  program
    .command('search')
    .summary('search for faults and timings that violate an invariant')
    .description(
      'Runs a scenario many times with different faults and event orders, until an invariant is ' +
        'violated. Then shrinks the failing run, and saves it as a scenario and a trace.',
    )
    .argument('<scenario>', 'a scenario file (YAML); - reads standard input')
    .addOption(
      testFlag(
        'runs',
        'the number of runs (default: 20000); a few may be added to reach untested checks',
      ),
    )
    .addOption(testFlag('time'))
    .option('--until-fail', 'search without a limit until an invariant is violated')
    .addOption(testFlag('jobs'))
    .addOption(testFlag('faults'))
    .addOption(testFlag('machine'))
    .addOption(testFlag('skip'))
    .addOption(testFlag('bin'))
    .addOption(testFlag('strict'))
    .addOption(testFlag('requireAllRuns'))
    .addOption(testFlag('strategy').default('portfolio'))
    .addOption(testFlag('bounds'))
    .addOption(testFlag('seed'))
    .addOption(testFlag('maxFailures'))
    .addOption(testFlag('shrinkAttempts'))
    .option(
      '--coverage',
      'show the runs of each strategy, and how often each rare situation was reached',
    )
    .addOption(testFlag('out'))
    .option('--no-html', 'do not write an HTML report for a violation')
    .addOption(testFlag('regressions'))
    .addOption(testFlag('junit'))
    .option(...verboseOption)
    .option('--json', 'print only the result, as JSON')
    .addHelpText('after', help)
    .action(async (file: string, _flags: object, command: Command) => {
      const flags = command.optsWithGlobals<SearchFlags>();
      const session = sessionOf(io, flags);
      if (flags.strategy === 'exhaustive') {
        const { exhaustCommand } = await import('./exhaust-command.ts');
        io.exit(await exhaustCommand(file, flags, session));
        return;
      }
      const { searchCommand } = await import('./command.ts');
      io.exit(await searchCommand(file, flags, session));
    });
}

const help = helpAfterOptions({
  examples: [
    ['Search 1,000 runs', 'schism search scenarios/split-brain.yaml --runs 1000'],
    [
      'Allow only crashes of n1, and partitions',
      'schism search scenarios/split-brain.yaml --runs 100 --faults crash:n1,partition',
    ],
    [
      'Search your own scenario until it fails, and save the shortest of 5 violations (exit ' +
        'code 1)',
      'schism search buggy.yaml --until-fail --shrink-attempts 5',
    ],
    [
      'Check every order of events in a small cluster',
      'schism search three-nodes.yaml --strategy exhaustive --bounds epochs=1,requests=0',
    ],
  ],
  notes: [
    'A typical run has a few hundred events, including crashes, partitions, lost and ' +
      'duplicated messages, and client operations. If the scenario lists steps under "schedule", ' +
      'each run starts with them. Some runs change a few options that the scenario does not ' +
      'set, such as the size of a batch. All other options keep their defaults.',
    '--faults limits the kinds of faults and their targets: kill,pause or ' +
      'kill:worker,partition or none. Messages then take the configured latency, and timers ' +
      'fire on time. Without --faults, any message or timer may be delayed by any amount, unless ' +
      'the scenario lists the allowed faults.',
    '--bounds limits the crashes, restarts, epochs (the highest term, ballot or view), requests ' +
      'and repeats (duplicated messages) of each run of a protocol, like a scenario\'s "bounds".',
    '--strategy exhaustive explores every order of events within --bounds. It finds a ' +
      'shortest path to a violation, or shows that there is none. It also takes the bounds ' +
      'states, and the name of any timer (how often it fires). Its defaults are epochs=2, ' +
      'requests=1, crashes=0, repeats=0 and states=2000000.',
  ],
  exitCodes: {
    0: 'no violation, or only the expected one',
    1: 'an unexpected violation was found',
    2: 'invalid scenario or options',
    3: 'inconclusive: for example, an expected violation was not found',
  },
});

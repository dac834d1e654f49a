/** The options and help of `schism mutants`. */
import type { Command } from 'commander';
import { helpAfterOptions, sessionOf, testFlag, type Io } from '../terminal/index.ts';
import type { MutantsFlags } from './flags.ts';

export function registerMutants(program: Command, io: Io): void {
  program
    .command('mutants')
    .summary('measure how fast the search finds known bugs')
    .description(
      'A mutant is a built-in protocol with one deliberate, documented bug. This command ' +
        'searches for each bug, and reports which invariant caught it and how fast. A control is ' +
        'a harmless change that no invariant should report.',
    )
    .option('--protocol <name>', 'only the mutants of this protocol (default: all)')
    .option('--only <ids>', 'only these mutants (comma-separated)')
    .option(
      '--nodes <sizes>',
      'cluster sizes, such as 3,5 (default: the smallest that shows the bug)',
    )
    .option('--strategy <name>', 'one search strategy instead of the mix of all', 'portfolio')
    .option('--budget <duration>', 'CPU time for each search', '60s')
    .option('--seeds <number>', 'searches per mutant; the median is reported', '5')
    .addOption(testFlag('jobs'))
    .option('--json', 'print only the result, as JSON')
    .addHelpText('after', help)
    .action(async (_flags: object, command: Command) => {
      const flags = command.optsWithGlobals<MutantsFlags>();
      const { mutantsCommand } = await import('./command.ts');
      io.exit(await mutantsCommand(flags, sessionOf(io, flags)));
    });
}

const help = helpAfterOptions({
  examples: [
    [
      'Search for one Raft bug in clusters of 3 and 5 nodes',
      'schism mutants --protocol raft --only vote-not-persisted --nodes 3,5 --seeds 3',
    ],
  ],
  notes: [
    'A bug counts as caught only if every search finds it. Runs, events and CPU time are ' +
      'medians up to the first violation, or over the whole budget if there was none. The ' +
      'searches of a control share one budget.',
    'Some bugs are marked as deep, because a search often misses them. The ' +
      'command lists them, and searches for one only if --only names it.',
    'An early warning that a mutant turns off may still aim attacks, and the result says if one ' +
      'of them found the bug. Attacks count as events, but not as runs. With --strategy, a ' +
      'search has no such help.',
    'A stricter invariant may catch a bug before the one that the mutant documents. In that ' +
      'case, one more search checks only the documented invariants, and both results are ' +
      'reported.',
  ],
  exitCodes: {
    0: 'all searched bugs were caught, and all controls passed',
    1: 'a control was reported as a violation',
    2: 'invalid options',
    3: 'a bug was not caught within its budget',
  },
});

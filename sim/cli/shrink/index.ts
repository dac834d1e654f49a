/** The options and help of `schism shrink`. */
import type { Command } from 'commander';
import {
  helpAfterOptions,
  testFlag,
  allowOutsideOption,
  sessionOf,
  verboseOption,
  type Io,
} from '../terminal/index.ts';
import type { ShrinkFlags } from './flags.ts';

export function registerShrink(program: Command, io: Io): void {
  program
    .command('shrink')
    .summary('reduce a failing trace to a minimal one')
    .description(
      'Removes the faults, clients, nodes and events that a violation does not need. In the ' +
        'result, removing any single event makes the violation disappear.',
    )
    .argument('<trace>', 'a trace file (.msgpack) that contains a violation')
    .option(
      '-o, --out <path>',
      'where to save the scenario and trace (default: out/<trace>-shrunk)',
    )
    .option(
      '--shrink-attempts <number>',
      'shrink this many violations, searching for more if needed, and save the shortest',
      '1',
    )
    .addOption(testFlag('jobs'))
    .option(...allowOutsideOption)
    .option(...verboseOption)
    .option('--json', 'print only the result, as JSON')
    .addHelpText('after', help)
    .action(async (path: string, _flags: object, command: Command) => {
      const flags = command.optsWithGlobals<ShrinkFlags>();
      const { shrinkCommand } = await import('./command.ts');
      io.exit(await shrinkCommand(path, flags, sessionOf(io, flags)));
    });
}

const help = helpAfterOptions({
  examples: [
    [
      'Record a trace that contains a violation',
      'schism run scenarios/lessons/quorum-of-half.yaml --out out/bug.msgpack',
    ],
    ['Shrink it', 'schism shrink out/bug.msgpack'],
  ],
  notes: ['Ctrl-C saves the shortest run so far.'],
  exitCodes: {
    0: 'the trace was shrunk',
    2: 'the trace is invalid, or contains no violation',
    3: 'inconclusive: the violated rule is a function in a test',
    4: 'the violation does not reproduce',
  },
});

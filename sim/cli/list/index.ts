/** The options and help of `schism list`. */
import { Argument, type Command } from 'commander';
import { helpAfterOptions, sessionOf, type Io } from '../terminal/index.ts';
import { listed, type Listed, type ListFlags } from './flags.ts';

export function registerList(program: Command, io: Io): void {
  program
    .command('list')
    .summary('list protocols, scenarios, invariants, faults or mutants (known bugs)')
    .description('Lists the names that a scenario can use, the lessons, or the regression traces.')
    .addArgument(
      new Argument(
        '[what]',
        'what to list (default: everything except lessons and traces)',
      ).choices([...listed, 'lessons', 'traces']),
    )
    .option('--json', 'print the list as JSON')
    .addHelpText('after', help)
    .action(async (what: Listed | undefined, _flags: object, command: Command) => {
      const flags = command.optsWithGlobals<ListFlags>();
      const { listCommand } = await import('./command.ts');
      io.exit(await listCommand(what, flags, sessionOf(io, flags)));
    });
}

const help = helpAfterOptions({
  examples: [
    ['List the kinds of faults', 'schism list faults'],
    ['List the protocols as JSON', 'schism list protocols --json'],
  ],
});

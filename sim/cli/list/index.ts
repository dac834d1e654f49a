/** `schism list`: what there is. */
import { Argument, type Command } from 'commander';
import { sessionOf, type Io } from '../terminal/index.ts';
import { listed, type Listed, type ListFlags } from './flags.ts';

export function registerList(program: Command, io: Io): void {
  program
    .command('list')
    .summary('what there is: protocols, scenarios, invariants, faults, mutants')
    .description('Lists what a scenario can name, or the regression traces, each with a sentence.')
    .addArgument(new Argument('[what]', 'left out: all but traces').choices([...listed, 'traces']))
    .option('--json', 'print it as JSON: one list, or all of them by name')
    .action(async (what: Listed | undefined, _flags: object, command: Command) => {
      const flags = command.optsWithGlobals<ListFlags>();
      const { listCommand } = await import('./command.ts');
      io.exit(await listCommand(what, flags, sessionOf(io, flags)));
    });
}

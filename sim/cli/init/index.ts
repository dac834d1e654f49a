/** `schism init`: the files to begin with. */
import type { Command } from 'commander';
import { sessionOf, type Io } from '../terminal/index.ts';
import type { InitFlags } from './flags.ts';

export function registerInit(program: Command, io: Io): void {
  program
    .command('init')
    .summary('make a first scenario, its test, and a workflow for CI')
    .description('Writes the files to begin with. A file that is there already is left alone.')
    .argument('[folder]', 'where', '.')
    .option('--protocol', 'also a protocol of your own, its invariant, its scenario and its test')
    .option('--programs', 'two programs and a test that plays them under faults, and nothing else')
    .option('--raft', 'a course: a skeleton of Raft and six graded stages, and nothing else')
    .option('--campaign', 'also a workflow that searches the scenarios every night')
    .option('--no-ci', 'leave out the workflow that runs at every push')
    .action(async (folder: string, _flags: object, command: Command) => {
      const flags = command.optsWithGlobals<InitFlags>();
      const { initCommand } = await import('./command.ts');
      initCommand(folder, flags, sessionOf(io, flags));
    });
}

/** `schism init`: writes starter files. */
import type { Command } from 'commander';
import { sessionOf, type Io } from '../terminal/index.ts';
import type { InitFlags } from './flags.ts';

export function registerInit(program: Command, io: Io): void {
  program
    .command('init')
    .summary('write a first scenario, its test, and a workflow for CI')
    .description(
      'Writes starter files, with a test for Jest, Vitest or node --test. Overwrites nothing.',
    )
    .argument('[folder]', 'the folder of the project', '.')
    .option('--class', 'only write a class, the code that connects it, a property and a workflow')
    .option('--protocol', 'also write an example protocol with its invariant, scenario and test')
    .option('--programs', 'only write two programs and a test that runs them under faults')
    .option('--database', 'only write a scenario and an adapter to test your own database')
    .option('--raft', 'only write a course: a skeleton of Raft and six graded stages')
    .option('--language <name>', 'the language of that course: typescript (default) or go')
    .option('--campaign', 'also write a workflow that searches the scenarios every night')
    .option('--no-ci', 'omit the workflow that runs on every push')
    .action(async (folder: string, _flags: object, command: Command) => {
      const flags = command.optsWithGlobals<InitFlags>();
      const { initCommand } = await import('./command.ts');
      initCommand(folder, flags, sessionOf(io, flags));
    });
}

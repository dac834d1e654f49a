/** The options and help of `schism validate`. */
import type { Command } from 'commander';
import { helpAfterOptions, sessionOf, type Io } from '../terminal/index.ts';
import type { ValidateFlags } from './flags.ts';

export function registerValidate(program: Command, io: Io): void {
  program
    .command('validate')
    .summary('check scenario files without running them')
    .description('Checks scenario files, and shows every problem with its line and column.')
    .argument('<files...>', 'scenario files (YAML); - reads standard input')
    .option('--json', 'print the problems as JSON')
    .addHelpText('after', help)
    .action(async (files: string[], _flags: object, command: Command) => {
      const flags = command.optsWithGlobals<ValidateFlags>();
      const { validateCommand } = await import('./command.ts');
      io.exit(await validateCommand(files, flags, sessionOf(io, flags)));
    });
}

const help = helpAfterOptions({
  examples: [['Validate a scenario', 'schism validate scenarios/split-brain.yaml']],
  exitCodes: {
    0: 'all files are valid',
    2: 'a file is invalid',
  },
});

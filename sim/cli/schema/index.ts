/** `schism schema`: the JSON Schema of scenarios, for editors. */
import type { Command } from 'commander';
import { helpAfterOptions, type Io } from '../terminal/index.ts';

export function registerSchema(program: Command, io: Io): void {
  program
    .command('schema')
    .summary('print the JSON Schema of scenarios, for editors')
    .description(
      'Prints the JSON Schema of scenario files, including the options of every protocol.',
    )
    .addHelpText('after', help)
    .action(async () => {
      const { schemaText } = await import('./command.ts');
      io.print(schemaText());
    });
}

const help = helpAfterOptions({
  examples: [['Save the schema', 'schism schema > scenario.schema.json']],
  notes: [
    'To get completion and validation in your editor, start a scenario file with the comment ' +
      '"# yaml-language-server: $schema=scenario.schema.json".',
  ],
});

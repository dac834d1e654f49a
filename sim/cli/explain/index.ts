/** The options and help of `schism explain`. */
import { InvalidArgumentError, type Command } from 'commander';
import { helpAfterOptions, sessionOf, type Io } from '../terminal/index.ts';
import type { ExplainFlags } from './flags.ts';

export function registerExplain(program: Command, io: Io): void {
  program
    .command('explain')
    .summary('show why a trace violates an invariant')
    .description(
      'Shows the story of a violation, its conflicting facts, and the events that caused them.',
    )
    .argument('<trace>', 'a trace file (.msgpack)')
    .option('-n, --limit <lines>', 'show at most this many events of the chain', wholeNumber, 40)
    .option('--json', 'print the explanation as JSON')
    .addHelpText('after', help)
    .action(async (path: string, _flags: object, command: Command) => {
      const flags = command.optsWithGlobals<ExplainFlags>();
      const { explainCommand } = await import('./command.ts');
      io.exit(await explainCommand(path, flags, sessionOf(io, flags)));
    });
}

function wholeNumber(text: string): number {
  const value = Number(text);
  if (!Number.isInteger(value) || value < 1) {
    throw new InvalidArgumentError('expected a whole number from 1.');
  }
  return value;
}

const help = helpAfterOptions({
  examples: [
    [
      'Record a trace that contains a violation',
      'schism run scenarios/lessons/quorum-of-half.yaml --out out/bug.msgpack',
    ],
    ['Show its 10 nearest causes', 'schism explain out/bug.msgpack --limit 10'],
  ],
});

/** `schism check`: checks histories, ours and those of others. */
import { type Command, InvalidArgumentError } from 'commander';
import { sessionOf, type GlobalOptions, type Io } from '../terminal/index.ts';
import type { CheckFlags } from './flags.ts';

export function registerCheck(program: Command, io: Io): void {
  program
    .command('check')
    .summary('check histories: linearizable, serializable, causal, …')
    .description(
      'Checks what clients saw, as recorded here or by Jepsen, Maelstrom, Knossos or Elle.',
    )
    .argument('<files...>', 'histories; - reads the standard input')
    .option('--model <name>', 'what the operations work on (default: as they suggest)')
    .option('--consistency <level>', 'what to hold (default: linearizable, strict-serializable)')
    .option('--format <name>', 'how the history is written (default: as the text suggests)')
    .option('--initial <value>', 'the initial value, as JSON (default: null, 0, "" or empty)')
    .option('--json', 'one JSON object a file, and nothing else')
    .option('--page <file>', 'write the counterexample as a web page')
    .option('--configurations <n>', 'how many to explore before giving up', positive)
    .option('--seconds <n>', 'CPU time to find a verdict in (default: 10)', positive)
    .option('--quiescent-at <time>', 'for eventual: no update was under way from then on', Number)
    .addHelpText('after', help)
    .action(async (files: readonly string[], flags: CheckFlags, command: Command) => {
      const { checkCommand } = await import('./command.ts');
      const all: CheckFlags = { ...command.optsWithGlobals<GlobalOptions>(), ...flags };
      io.exit(checkCommand(files, all, sessionOf(io, all)));
    });
}

function positive(text: string): number {
  const value = Number(text);
  if (!Number.isInteger(value) || value <= 0) {
    throw new InvalidArgumentError('Expected a whole number above 0.');
  }
  return value;
}

const help = `
Examples:
  schism check jepsen.log                        what a run of Jepsen logged, linearizable or not
  schism check history.edn --consistency serializable
  schism check *.jsonl --model map --json

Formats, in UTF-8 or UTF-16 and up to 128 MB:
  edn          Jepsen, Maelstrom, Knossos, Elle: [maps], (maps) or a map a line
  jepsen-json  the same as JSON: [objects] or an object a line
  jepsen-log   Jepsen's history.txt and jepsen.log
  etcd-log     logs of etcd as in Porcupine's tests
  json-lines   an operation a line, as --json prints those of a counterexample

Exit codes: 0 valid · 1 invalid · 3 unknown · 2 a file or option that cannot be used`;

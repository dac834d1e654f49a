/** The options and help of `schism check`. */
import { type Command, InvalidArgumentError } from 'commander';
import {
  helpAfterOptions,
  sessionOf,
  testFlag,
  type GlobalOptions,
  type Io,
} from '../terminal/index.ts';
import type { CheckFlags } from './flags.ts';

export function registerCheck(program: Command, io: Io): void {
  program
    .command('check')
    .summary('check histories: linearizable, serializable, causal, …')
    .description(
      'Checks a history of client operations against a consistency model. Reads histories from ' +
        'Schism, Jepsen, Maelstrom, Knossos and Elle.',
    )
    .argument('<files...>', 'history files; - reads standard input')
    .option(
      '--model <name>',
      'the data type, such as register, or the path of your own model (default: inferred)',
    )
    .option(
      '--consistency <level>',
      'the level to check (default: linearizable, or strict-serializable for transactions)',
    )
    .option('--format <name>', 'the file format (default: detected)')
    .option(
      '--initial <value>',
      'the initial value, as JSON (default: null for a register, 0 for a counter, else empty)',
    )
    .addOption(testFlag('strict', 'be inconclusive if no read returned a confirmed write'))
    .option('--json', 'print only JSON, one object per file')
    .option('--html <file>', 'write the counterexample as an HTML report')
    .option('--configurations <n>', 'give up after exploring this many configurations', positive)
    .option('--seconds <n>', 'give up after this much CPU time (default: 10)', positive)
    .option(
      '--quiescent-at <time>',
      'for eventual consistency: the time after which no update was in flight',
      Number,
    )
    .addHelpText('after', help)
    .action(async (files: readonly string[], flags: CheckFlags, command: Command) => {
      const { checkCommand } = await import('./command.ts');
      const all: CheckFlags = { ...command.optsWithGlobals<GlobalOptions>(), ...flags };
      io.exit(await checkCommand(files, all, sessionOf(io, all)));
    });
}

function positive(text: string): number {
  const value = Number(text);
  if (!Number.isInteger(value) || value <= 0) {
    throw new InvalidArgumentError('Expected a whole number above 0.');
  }
  return value;
}

const help = helpAfterOptions({
  examples: [
    ['Check that a Jepsen history is linearizable', 'schism check history.edn'],
    [
      'Check a weaker level, and print JSON',
      'schism check history.edn --consistency sequential --json',
    ],
  ],
  notes: [
    'The formats are edn (Jepsen, Maelstrom, Knossos and Elle), jepsen-json (the same as ' +
      "JSON), jepsen-log (Jepsen's history.txt and jepsen.log), etcd-log (as in Porcupine's " +
      'tests) and json-lines (one operation per line, as in the counterexamples of --json). ' +
      'Files must be UTF-8, or UTF-16 with a byte-order mark, and at most 128 MB.',
  ],
  exitCodes: {
    0: 'every history is valid',
    1: 'a history is invalid',
    2: 'unreadable file or invalid options',
    3: 'unknown: a history could not be decided, for example within --seconds',
  },
});

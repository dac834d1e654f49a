/** The options and help of `schism maelstrom test`. The options match Maelstrom's. */
import type { Command } from 'commander';
import {
  helpAfterOptions,
  sessionOf,
  verboseOption,
  testFlag,
  type Io,
} from '../terminal/index.ts';
import type { MaelstromFlags } from './flags.ts';

export function registerMaelstrom(program: Command, io: Io): void {
  const maelstrom = program
    .command('maelstrom')
    .summary('test a node that was written for Maelstrom')
    .description("Runs nodes that speak Maelstrom's protocol, on virtual time.")
    .addHelpText('afterAll', help);
  maelstrom
    .command('serve', { hidden: true })
    .allowUnknownOption()
    .allowExcessArguments()
    .action((_flags: object, command: Command) =>
      command.error(
        'error: there is no server. A test prints its statistics; for a failure it saves a ' +
          'report in out/, and prints the `schism view` command that opens it',
      ),
    );
  maelstrom
    .command('test')
    .summary('run a workload against a node')
    .description(
      'Runs a workload against several instances of your node, checks the history, and shrinks ' +
        'any failure.',
    )
    .argument('[args...]', 'arguments for the node')
    .option(
      '--bin <file>',
      'the node: a Linux executable, a script, or a JavaScript or TypeScript file',
    )
    .option('-w, --workload <name>', 'the workload; see the list below', 'lin-kv')
    .option('--node-count <number>', 'number of nodes, named n0, n1, …', '5')
    .option('--concurrency <number>', 'number of clients; 2n means two per node', '1n')
    .option('--time-limit <seconds>', 'how long requests and faults last, in virtual time', '60')
    .option('--rate <number>', 'requests per second, over all clients', '5')
    .option('--latency <ms>', 'the mean latency between nodes', '0')
    .option('--latency-dist <name>', 'constant, uniform or exponential', 'constant')
    .option(
      '--nemesis <faults>',
      'faults to inject, comma-separated: partition, kill, crash, pause, …',
    )
    .option(
      '--nemesis-interval <seconds>',
      'the mean length of a fault, and of the time between faults',
      '10',
    )
    .option('--topology <name>', 'grid, line, total, tree2, tree3 or tree4', 'grid')
    .option(
      '--consistency-models <list>',
      'the consistency models that transactions must satisfy',
      'strict-serializable',
    )
    .option('--key-count <number>', 'how many keys are in use at a time')
    .option('--max-txn-length <number>', 'maximum number of operations in a transaction', '4')
    .option(
      '--max-writes-per-key <number>',
      'replace a key with a new one after this many writes',
      '16',
    )
    .option('--availability <share>', 'the share of requests that must succeed: 0.9, or total')
    .addOption(testFlag('machine'))
    .option('--test-count <number>', 'number of runs, with consecutive seeds (default: 1)')
    .addOption(testFlag('runs', 'the same as --test-count'))
    .addOption(testFlag('time', 'a limit of real time, such as 60s'))
    .addOption(testFlag('jobs'))
    .addOption(testFlag('skip'))
    .addOption(testFlag('strict'))
    .addOption(testFlag('requireAllRuns'))
    .addOption(testFlag('maxFailures'))
    .addOption(testFlag('shrinkAttempts'))
    .option('--log-stderr', 'print what nodes write to standard error')
    .option('--log-net-send', 'print messages when they are sent')
    .option('--log-net-recv', 'print messages when they arrive')
    .addOption(testFlag('seed', 'the seed of the first run'))
    .addOption(testFlag('out'))
    .addOption(testFlag('regressions'))
    .addOption(testFlag('junit'))
    .option(...verboseOption)
    .option('--json', 'print only the result, as JSON')
    .action(async (args: string[], _flags: object, command: Command) => {
      const typed = Object.fromEntries(
        Object.entries(command.opts()).filter(
          ([name]) => command.getOptionValueSource(name) === 'cli',
        ),
      );
      const known = command.options.flatMap(({ short, long }) => [short ?? [], long ?? []].flat());
      const flags = { ...command.optsWithGlobals<MaelstromFlags>(), typed, known };
      const { maelstromCommand } = await import('./command.ts');
      io.exit(await maelstromCommand(args, flags, sessionOf(io, flags)));
    });
}

const help = helpAfterOptions({
  examples: [
    [
      'Test an echo server',
      'schism maelstrom test -w echo --bin ./echo.js --node-count 1 --time-limit 10',
    ],
    [
      'Test a Raft key-value store under partitions',
      'schism maelstrom test -w lin-kv --bin ./raft.js --node-count 3 --nemesis partition',
    ],
  ],
  notes: [
    'The workloads are broadcast, echo, g-counter, g-set, kafka, lin-kv, pn-counter, ' +
      'txn-list-append, txn-rw-register and unique-ids. Nodes may use the services lin-kv, ' +
      'seq-kv, lww-kv and lin-tso.',
  ],
  exitCodes: {
    0: 'the history is valid',
    1: 'a violation was found',
    2: 'invalid options or node',
    3: 'inconclusive',
  },
});

/** `schism maelstrom test`: its options, which are those of Maelstrom. */
import type { Command } from 'commander';
import { sessionOf, type Io } from '../terminal/index.ts';
import type { MaelstromFlags } from './flags.ts';

export function registerMaelstrom(program: Command, io: Io): void {
  program
    .command('maelstrom')
    .summary('test a JavaScript or TypeScript node that was written for Maelstrom')
    .description("Runs nodes that speak Maelstrom's protocol, on virtual time.")
    .command('test')
    .summary('run a workload against a node')
    .description('Runs a workload against copies of a node, checks the history, shrinks a failure.')
    .argument('[args...]', 'arguments for the node')
    .option('--bin <file>', 'the node: a JavaScript or TypeScript file')
    .option('-w, --workload <name>', 'what clients ask; see below', 'lin-kv')
    .option('--node-count <number>', 'how many nodes: n0, n1, …', '5')
    .option('--concurrency <number>', 'how many clients; 2n is two for each node', '1n')
    .option('--time-limit <seconds>', 'how long requests and faults go on, in virtual time', '60')
    .option('--rate <number>', 'requests a second, of all clients together', '5')
    .option('--latency <ms>', 'the mean latency between nodes', '0')
    .option('--latency-dist <name>', 'constant, uniform or exponential', 'constant')
    .option('--nemesis <faults>', 'a list of partition, kill, crash, pause, and other faults')
    .option('--nemesis-interval <seconds>', 'the mean length of a fault, and of a quiet time', '10')
    .option('--topology <name>', 'grid, line, total, tree2, tree3 or tree4', 'grid')
    .option('--consistency-models <list>', 'what transactions are held to', 'strict-serializable')
    .option('--key-count <number>', 'how many keys are in use at a time')
    .option('--max-txn-length <number>', 'steps of a transaction at most', '4')
    .option('--max-writes-per-key <number>', 'then a new key takes its place', '16')
    .option('--availability <share>', 'the share of requests that must succeed: 0.9, or total')
    .option('--test-count <number>', 'how many runs, each with the next seed', '1')
    .option('--log-stderr', 'print what nodes write to standard error')
    .option('--log-net-send', 'print messages when they are sent')
    .option('--log-net-recv', 'print messages when they arrive')
    .option('-s, --seed <seed>', 'the seed of the first run')
    .option('-o, --out <path>', 'where the files of a failure go (default: out/)')
    .option('--json', 'print the result as JSON and nothing else')
    .addHelpText('after', help)
    .action(async (args: string[], _flags: object, command: Command) => {
      const flags = command.optsWithGlobals<MaelstromFlags>();
      const { maelstromCommand } = await import('./command.ts');
      io.exit(await maelstromCommand(args, flags, sessionOf(io, flags)));
    });
}

const help = `
Workloads: broadcast, echo, g-counter, g-set, kafka, lin-kv, pn-counter, txn-list-append,
txn-rw-register, unique-ids. Nodes may use the services lin-kv, seq-kv, lww-kv and lin-tso.

Exit codes: 0 valid · 1 invalid · 2 unusable flags or node · 3 inconclusive

Examples:
  schism maelstrom test -w echo --bin ./echo.js --node-count 1 --time-limit 10
  schism maelstrom test -w lin-kv --bin ./raft.js --node-count 3 --rate 10 --nemesis partition`;

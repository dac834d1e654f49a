/** The options and help of `schism try`. */
import type { Command } from 'commander';
import {
  collect,
  helpAfterOptions,
  sessionOf,
  verboseOption,
  testFlag,
  type Io,
} from '../terminal/index.ts';
import type { TryFlags } from './flags.ts';

export function registerTry(program: Command, io: Io): void {
  program
    .command('try')
    .summary('test the service in this folder under faults, and write a test for it')
    .description(
      'Runs the services of the Compose file, or else `npm start` with .env, and sends them ' +
        'requests while their dependencies fail. It needs no test and no rule.',
    )
    .argument('[urls...]', `requests to send: /orders, or 'POST /orders {"id":1}'`)
    .option('--compose <file>', 'the Compose file (default: the one in this folder)')
    .option('--run <command>', 'start the service by this command')
    .option('--without <service>', 'leave this service of Compose out; may be repeated', collect)
    .option('--folder <service=path>', 'run `npm start` there for it; may be repeated', collect)
    .option('--executable <service=path>', 'run this file for it; may be repeated', collect)
    .option('--service <name>', 'the service that gets the requests')
    .option('--openapi <file>', 'the OpenAPI document, or the path at which it is served')
    .option('--requests <file>', 'a HAR or .http file with requests; may be repeated', collect)
    .option('--login <request>', "such as 'POST /login {…}'; may be repeated", collect)
    .option('--header <header>', "send 'name: value' with each request; may be repeated", collect)
    .option('--setup <command>', "run this first, such as 'npm run migrate'")
    .addOption(testFlag('skip'))
    .addOption(testFlag('machine'))
    .addOption(testFlag('runs', 'the number of runs').default('200'))
    .addOption(testFlag('time', 'limit of real time, without start-up (default: none)'))
    .addOption(testFlag('seed', 'a number or any word (default: SCHISM_SEED, or else random)'))
    .addOption(testFlag('strict'))
    .addOption(testFlag('requireAllRuns'))
    .addOption(testFlag('maxFailures'))
    .addOption(testFlag('regressions'))
    .addOption(testFlag('out', 'the folder for the traces of failures (default: out/)'))
    .addOption(testFlag('junit'))
    .option(...verboseOption)
    .option('--json', 'print the result as JSON')
    .addHelpText('after', help)
    .action(async (urls: string[], _flags: object, command: Command) => {
      const flags = command.optsWithGlobals<TryFlags>();
      const { tryCommand } = await import('./command.ts');
      io.exit(await tryCommand(urls, flags, sessionOf(io, flags)));
    });
}

const help = helpAfterOptions({
  examples: [
    ['Test the service in this folder', 'schism try'],
    ['Send your own requests, in 20 runs', `schism try /orders 'POST /orders {"id":1}' --runs 20`],
  ],
  notes: [
    'It checks that no process exits, that the service answers again after the last fault, that ' +
      'no request hangs, and that SIGTERM drops no request in flight. Where it can, it also ' +
      'checks that no confirmed write is lost, and that no duplicate succeeds in a race.',
    'Requests come from the URLs, an OpenAPI document, a recording and the routes of the running ' +
      'service. Each client signs up and logs in. It contacts no real host, and ' +
      'overwrites no test.',
  ],
  exitCodes: {
    0: 'all checks passed',
    1: 'a check failed',
    2: 'invalid input or options',
    3: 'inconclusive: the service did not start, or no request succeeded',
  },
});

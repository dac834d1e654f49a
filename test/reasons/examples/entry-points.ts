/** The codes that only one command or function gives. */
import { resolve } from 'node:path';
import { simulate } from 'schism';
import type { Verdict } from '../../../sim/pipeline/index.ts';
import { cli, cliProcess } from '../../cli/harness.ts';
import { called, command, verdictIn } from '../../pipeline/table/results.ts';
import { echoNode, tickets } from '../../pipeline/table/sources.ts';
import { IDLE, RAFT, run, write, writeScenario } from '../example.ts';
import type { Example, Examples, Files } from '../example.ts';

const BUDGET = ['--seed', '1', '--jobs', '1', '--runs', '2'];

/** `schism try` on a service that answers all but its health check with this status. */
export function trying(status: string, args: readonly string[], files: Files = {}): Example {
  const source = `require('node:http').createServer(({ url, method }, response) => {
      response.writeHead(url === '/health' ? 200 : ${status}).end();
    }).listen(80);`;
  return () => {
    write({
      'package.json': '{ "scripts": { "start": "node app.js" } }',
      'app.js': source,
      ...files,
    });
    return command(['try', ...args, '--seed', '1', '--runs', '2'], 'verdictDetails');
  };
}

const composeWith = (image: string): Files => ({
  Dockerfile: 'FROM node:20\nCOPY . .\nCMD ["node", "app.js"]\n',
  'compose.yaml': JSON.stringify({
    services: { app: { build: '.', ports: ['80:80'], depends_on: ['store'] }, store: { image } },
  }),
});

function maelstrom(node: string): Example {
  return () => {
    write({ 'node.cjs': node });
    const flags = '-w echo --node-count 1 --time-limit 2 --seed 1'.split(' ');
    return command(['maelstrom', 'test', '--bin', resolve('node.cjs'), ...flags]);
  };
}

/** The only client waits five seconds for a node that was killed. */
export function killedFor(seconds: string): Example {
  const load = { workload: 'echo', node_count: 1, rate: 100, time_limit: `${seconds}s` };
  const faults = [{ at: '1s', kill: 'n0', for: '500ms' }];
  const files = { 'node.cjs': echoNode('right') };
  return run({ maelstrom: { bin: './node.cjs', ...load }, faults }, files);
}

export async function thrownBy(work: () => unknown): Promise<Verdict> {
  const { verdict, text } = await called(work);
  if (verdict === undefined) throw new Error(`no verdict was thrown: ${text}`);
  return verdict;
}

export function simulating(options: Partial<Parameters<typeof simulate>[0]>): Example {
  return () => {
    write({ 'app.cjs': IDLE });
    const programs = { app: { run: resolve('app.cjs') } };
    return thrownBy(() =>
      simulate({ programs, faults: [], duration: '1s', seed: 1, runs: 2, ...options }),
    );
  };
}

/** A second passes whenever the command reads its clock. */
async function onSlowMachine(args: readonly string[]): Promise<Verdict> {
  let nowMs = 0;
  return verdictIn(await cli([...args, '--json'], { clock: () => (nowMs += 1000) }));
}

const cutSearch: Example = () =>
  onSlowMachine(['search', writeScenario(RAFT), ...BUDGET, '--time', '1ms']);

const interruptedCampaign: Example = async () => {
  await cli(['campaign', 'start', writeScenario(RAFT), ...BUDGET], { interrupt: true });
  return command(['campaign', 'report']);
};

const brokenCampaign: Example = async () => {
  const source = `${tickets('right')} protocol.onTimer.sell = () => process.exit(1);`;
  const file = writeScenario({ ...RAFT, protocol: './own.mjs' }, { 'own.mjs': source });
  return verdictIn(cliProcess(['campaign', 'start', file, ...BUDGET, '--json']));
};

export const ofEntryPoints: Examples = {
  'behind-login': trying('401', ['/orders']),
  'only-health-check': trying('422', ['--requests', 'orders.http'], {
    'orders.http': 'GET http://localhost/orders\n',
  }),
  'no-write-succeeded': trying("method === 'GET' ? 200 : 422", ['/orders', 'POST /orders {}']),
  'guesses-unserved': trying("method === '/events' ? 200 : 404", []),
  'dependency-unused': trying('200', ['/orders'], composeWith('redis:7')),
  'not-supported': () => {
    write({ 'app.js': IDLE, ...composeWith('rabbitmq:3') });
    return thrownBy(() => simulate({ compose: resolve('compose.yaml'), seed: 1, runs: 2 }));
  },

  'workload-undecided': maelstrom(echoNode('never making progress')),
  'unanswered-after-fault': killedFor('2'),

  'note-never-made': simulating({ finally: ({ noted }) => void noted('orders') }),

  'campaign-incomplete': interruptedCampaign,
  'no-runs': interruptedCampaign,
  'batch-abandoned': brokenCampaign,
  // This mutant needs thousands of runs, so the first ones miss it with any seed.
  'mutant-not-caught': () =>
    onSlowMachine('mutants --only scan-trusts-new-routes --seeds 1 --budget 1ms -j1'.split(' ')),
  'search-cut': cutSearch,
};

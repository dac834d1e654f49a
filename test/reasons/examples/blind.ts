/** Checks that run, but cannot see what they are for. Each has a twin that can. */
import { resolve } from 'node:path';
import * as fc from 'fast-check';
import { plugin, scenarios } from 'schism/property';
import { command } from '../../pipeline/table/results.ts';
import { APP, RAFT, run, search, write, type Example, type Examples } from '../example.ts';
import { simulating, thrownBy } from './entry-points.ts';
import { app, service, SERVICE } from './programs.ts';

const STRICT: object = { strict: true };

function asserting<T>(values: () => fc.Arbitrary<T>, predicate: (value: T) => unknown): Example {
  const options = { seed: 1, numRuns: 3, plugins: [plugin(STRICT)] };
  return () =>
    thrownBy(() =>
      fc.assert(
        fc.property(values(), (one) => void predicate(one)),
        options,
      ),
    );
}

/** `answer` is code that calls `reply` for a request. */
function maelstrom(flags: string, answer: string): Example {
  const source = `const [logs, commits] = [{}, {}];
    require('readline').createInterface({ input: process.stdin }).on('line', (line) => {
      const { src, dest, body } = JSON.parse(line);
      const head = { type: body.type + '_ok', in_reply_to: body.msg_id };
      const reply = (more) =>
        console.log(JSON.stringify({ src: dest, dest: src, body: { ...head, ...more } }));
      if (body.type === 'init') return reply({});
      ${answer}
    });`;
  return () => {
    write({ 'node.cjs': source });
    const all = `${flags} --time-limit 3 --rate 20 --seed 1`.split(' ');
    return command(['maelstrom', 'test', '--bin', resolve('node.cjs'), ...all]);
  };
}

export const echoOnlyAtFirst = (otherwise: string): Example =>
  maelstrom(
    '-w echo --node-count 2',
    `if (dest === 'n0') reply({ echo: body.echo }); ${otherwise}`,
  );

export const kafkaListing = (listed: string): Example =>
  maelstrom(
    '-w kafka --node-count 1',
    `const from = ([key, at]) => [key, (logs[key] ?? []).map((one, i) => [i, one]).slice(at)];
    if (body.type === 'send') return reply({ offset: (logs[body.key] ??= []).push(body.msg) - 1 });
    if (body.type === 'poll')
      return reply({ msgs: Object.fromEntries(Object.entries(body.offsets).map(from)) });
    Object.assign(commits, body.offsets);
    reply(body.type === 'commit_offsets' ? {} : { offsets: ${listed} });`,
  );

/** In some runs, the node stops answering after this time. */
export const silentAfter = (ms: number): Example =>
  maelstrom(
    '-w g-set --node-count 1 --test-count 6',
    `logs.hangs ??= Math.random() < 0.5;
    if (logs.hangs && performance.now() > ${ms}) return;
    if (body.type === 'add') commits[body.element] = body.element;
    reply(body.type === 'read' ? { value: Object.values(commits) } : {});`,
  );

/** A client that waits 200 ms for a service with this handler. */
export const impatient = (handler: string): Example =>
  run(
    { ...SERVICE, duration: '3s' },
    {
      ...service(handler),
      'client.mjs': `export default async () =>
        (await fetch('http://app/', { signal: AbortSignal.timeout(200) })).text();`,
    },
  );

/** A program whose last write gets this executor of its promise. */
export const lastWrite = (executor: string): Example =>
  run(
    APP,
    app(`const { operation } = require('schism/observe');
      (async () => {
        await operation('write', 'x', 1, async () => {});
        await operation('read', 'x', async () => 1);
        await operation('write', 'x', 2, () => new Promise(${executor})).catch(() => {});
      })();`),
  );

export const namingHistory = (more: object): Example =>
  search(1, { ...RAFT, invariants: ['history/linearizable'], ...more });

export const expecting = (...ids: string[]): Example =>
  search(50, {
    ...RAFT,
    mutants: ['vote-skip-log-check'],
    expect: Object.fromEntries(ids.map((id) => [id, 'violates'])),
  });

export const ofBlindChecks: Examples = {
  'values-not-run': asserting(
    () => scenarios({ base: { protocol: 'raft' } }),
    () => {},
  ),
  'node-never-replied': echoOnlyAtFirst(''),
  'node-fell-silent': silentAfter(4000),
  'commits-never-listed': kafkaListing('{}'),
  'request-abandoned': impatient('if (globalThis.isEven = !globalThis.isEven) response.end();'),
  'operation-left-open': lastWrite('() => {}'),
  'named-unchecked': namingHistory({ expect: 'standstill' }),
  'expected-violation-unseen': expecting('raft/leader-completeness', 'raft/election-safety'),
  'finally-result-ignored': simulating({ finally: () => ({ lost: 1 }) }),
};

/** A store that confirms every write and keeps none never passes `strict`. A right one does. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { writeEvidence, type Call } from '../../../invariants/history/index.ts';
import { cli, temporaryFolder } from '../../cli/harness.ts';
import { slow } from '../../helpers/slow.ts';
import { maelstrom, nodeWith } from '../../maelstrom/harness.ts';
import { brief, verdictIn } from './verdict-of.ts';

const folder = temporaryFolder();
const GAP = 'history-writes-unread';

const ok = (input: object, output: unknown = null): Call => ({ input, output, outcome: 'ok' });
const txn = (...ops: unknown[][]): Call => ok({ type: 'txn', ops }, ops);
const write = { type: 'write', value: 0 };
const read = { type: 'read' };

test.each([
  [write, read, 0, null],
  [write, read, { x: 0 }, {}],
  [{ type: 'write', value: [] }, read, [], null],
  [write, { type: 'cas', from: 0, to: 1 }, { swapped: true }, { swapped: false }],
  [write, { type: 'cas', from: null, to: 1 }, { swapped: false, saw: 0 }, { swapped: true }],
  [{ type: 'append', value: 'a' }, { type: 'get' }, 'aa', ''],
  [{ type: 'add', by: 2 }, read, 2, 0],
  [{ type: 'add', by: 2 }, { type: 'add', by: 1 }, 3, 1],
  [{ type: 'add', value: 2 }, read, [2], []],
  [{ type: 'add', value: 2 }, { type: 'contains', value: 2 }, true, false],
  [{ type: 'enqueue', value: 2 }, { type: 'dequeue' }, 2, null],
  [{ type: 'transfer' }, { type: 'balances', opening: 5 }, { a: 4, b: 6 }, { a: 5, b: 5 }],
])('after %j, %j shows the write by %j, but not by %j', (update, query, kept, lost) => {
  expect(writeEvidence([ok(update), ok(query, kept)])).toBe('read');
  expect(writeEvidence([ok(update), ok(query, lost)])).toBe('unread');
});

test.each([
  ['w', 1],
  ['append', [1]],
])('a transaction that reads its own %s shows nothing', (kind, seen) => {
  expect(writeEvidence([txn([kind, 'x', 1], ['r', 'x', seen])])).toBe('unread');
  expect(writeEvidence([txn([kind, 'x', 1]), txn(['r', 'x', seen])])).toBe('read');
});

test('the initial value shows no write', () => {
  expect(writeEvidence([ok({ type: 'add', by: 1 }), ok(read, 5)], 5)).toBe('unread');
});

test('locks, deletions and unconfirmed writes need no read', () => {
  const calls = [ok({ type: 'acquire' }), ok({ type: 'write', value: null }), ok(read)];
  expect(writeEvidence([...calls, { input: write, outcome: 'info' }])).toBe('no write');
});

writeFileSync(
  join(folder, 'store.mjs'),
  `export const defaultOptions = { keeps: true };
  export const protocol = {
    name: 'store', durable: [], onMessage: {}, onTimer: {}, observe: () => ({ log: null }),
    start: (_, { keeps }) => ({ keeps, values: {} }),
    onRequest({ keeps, values }, request, effects) {
      const { type, key, value } = request.command;
      if (type === 'put' && keeps) values[key] = value;
      effects.respond(request, { type: 'ok', value: type === 'get' ? values[key] ?? null : null });
    },
  };`,
);

slow.each(['eventual', 'monotonic-reads'])('a protocol under history/%s', async (level) => {
  const scenario = {
    protocol: './store.mjs',
    cluster_config: { nodes: 1 },
    workload: { clients: 2, operations: 'register' },
    invariants: [`history/${level}`],
    skip: level === 'eventual' ? [] : ['history/eventual'],
    allowed_faults: [],
  };
  const verdict = async (keeps: boolean, strict: boolean): Promise<string> =>
    brief(await verdictIn(folder, { ...scenario, options: { keeps }, strict }, 30));
  expect(await verdict(true, true)).toBe('passed');
  expect(await verdict(false, false)).toBe(
    level === 'eventual' ? 'failed history/eventual' : `inconclusive ${GAP}`,
  );
});

slow.each(['register', 'map', 'append', 'counter', 'list-append', 'bank'])(
  'Raft shows its writes to a %s',
  async (operations) => {
    const workload = { clients: 2, operations };
    const scenario = { protocol: 'raft', cluster_config: { nodes: 3 }, workload, duration: '3s' };
    expect(brief(await verdictIn(folder, { ...scenario, strict: true }))).toBe('passed');
  },
);

slow.each([
  [1, 'passed'],
  [null, `inconclusive ${GAP}`],
])('a program that reads %s after another wrote 1', async (output, expected) => {
  writeFileSync(
    join(folder, 'call.mjs'),
    `const { input, output } = JSON.parse(process.argv[2]);
    console.log('schism: ' + JSON.stringify({ operation: 1, input }));
    console.log('schism: ' + JSON.stringify({ operation: 1, outcome: 'ok', output }));`,
  );
  const calling = (call: Call): object => ({ run: './call.mjs', args: [JSON.stringify(call)] });
  const programs = { a: calling(ok({ ...write, value: 1 })), b: calling(ok(read, output)) };
  const scenario = { programs, faults: {}, consistency_requirement: 'sequential', strict: true };
  expect(brief(await verdictIn(folder, scenario))).toBe(expected);
});

const TRANSACTIONS = `reply({ txn: body.txn.map(([kind, key, value]) => {
  if (kind === 'r') return [kind, key, data[key] ?? null];
  data[key] = kind === 'w' ? value : [...(data[key] ?? []), value];
  return [kind, key, value];
}) });`;

const LOGS = `if (body.type === 'send') {
  (data[body.key] ??= []).push([++offset, body.msg]);
  return reply({ offset });
}
if (body.type === 'commit_offsets') {
  for (const [key, at] of Object.entries(body.offsets))
    commits[key] = Math.max(commits[key] ?? 0, at);
}
if (body.type !== 'poll') return reply(body.keys ? { offsets: commits } : {});
reply({ msgs: Object.fromEntries(Object.entries(body.offsets).map(
  ([key, from]) => [key, (data[key] ?? []).filter(([at]) => at >= from)])) });`;

slow.each([
  ['txn-rw-register --consistency-models read-committed', TRANSACTIONS, GAP],
  ['txn-list-append --consistency-models read-committed --max-txn-length 1', TRANSACTIONS, GAP],
  ['kafka', LOGS, 'workload-undecided'],
])('a Maelstrom node for %s', async (workload, code, reason) => {
  const verdict = async (name: string, handler: string): Promise<string> => {
    const node = nodeWith(
      name + workload.split(' ')[0],
      handler,
      'let data = {}, commits = {}, offset = 0;',
    );
    const { out } = await maelstrom(node, `-w ${workload} --node-count 1 --strict --json`);
    return brief(JSON.parse(out).verdict);
  };
  expect(await verdict('keeps', code)).toBe('passed');
  expect(await verdict('forgets', `data = {}; ${code}`)).toBe(`inconclusive ${reason}`);
});

slow('check warns, and is inconclusive with --strict', async () => {
  const file = join(folder, 'history.edn');
  const check = (value: string, ...flags: string[]): ReturnType<typeof cli> => {
    writeFileSync(
      file,
      `{:process 0 :type :ok :f :write :value 1}\n{:process 1 :type :ok :f :read :value ${value}}`,
    );
    return cli(['check', file, '--consistency', 'causal', ...flags]);
  };
  expect((await check('1', '--strict')).code).toBe(0);
  expect((await check('nil', '--strict')).code).toBe(3);
  expect(await check('nil')).toMatchObject({ code: 0, out: expect.stringContaining('warning:') });
  expect(JSON.parse((await check('nil', '--json')).out).warnings).toMatchObject([{ code: GAP }]);
});

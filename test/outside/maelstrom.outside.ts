/** Every workload of Maelstrom passes a correct node and catches a wrong one. */
import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { cli } from '../cli/harness.ts';
import { maelstrom, nodeFile, nodeWith, written } from '../maelstrom/harness.ts';
import { amount } from '../helpers/amount.ts';

const workloads = [
  ['echo', 'simple', 'shouts', 'got "PLEASE ECHO'],
  ['unique-ids', 'simple', 'clock', 'was generated twice'],
  ['broadcast', 'sets', 'no-retry', 'lacks it'],
  ['g-set', 'sets', 'no-retry', 'lacks it'],
  ['g-counter', 'counter', 'no-cas', 'the acknowledged adds sum to'],
  ['pn-counter', 'counter', 'largest-wins', 'the acknowledged adds sum to'],
  ['lin-kv', 'raft', 'local-reads', 'Stale read'],
  ['kafka', 'stored', 'no-cas', 'Inconsistent offsets'],
  ['kafka', 'stored', 'skips', 'Skipped message'],
  ['txn-list-append', 'stored', 'no-cas', 'strict-serializable forbids'],
  ['txn-rw-register', 'stored', 'no-cas', 'comes before'],
] as const;

test.each(workloads)('%s: %s.ts passes, and its bug %s is found', async (name, file, bug, why) => {
  const flags = `-w ${name} --time-limit 10 --nemesis partition,pause --latency-dist exponential`;
  const count = amount(2, 5);
  const right = await maelstrom(nodeFile(file), `${flags} --test-count ${count}`);
  expect([right.code, right.out]).toEqual([
    0,
    expect.stringContaining(`no violation in ${count} runs`),
  ]);
  const wrong = await maelstrom(nodeFile(file), `${flags} --test-count 5 ${bug}`);
  expect([wrong.code, wrong.out]).toEqual([1, expect.stringContaining(why)]);
  expect(wrong.out).toContain(`✗ maelstrom/${name}: `);
  expect(wrong.out).toMatch(/100 → [1-4] requests?[.,;]/);
});

const mute = nodeWith('mute', "if (body.type === 'topology') reply({});");
const refusing = nodeWith(
  'refusing',
  "reply(body.type === 'topology' ? {} : { type: 'error', code: 11 });",
);

test.each([...new Set(workloads.map(([name]) => name))])('%s: no answer, no pass', async (name) => {
  for (const node of [mute, refusing]) {
    const { code, out } = await maelstrom(node, `-w ${name}`);
    expect([code, out]).toEqual([
      3,
      expect.stringMatching(/inconclusive: no \w+ request succeeded/),
    ]);
  }
});

test.each([
  ['echo', "console.log('got', line)", 1, 'logs belong on standard error'],
  ['echo', "send('n7', {})", 1, 'has a "dest" that does not exist'],
  ['echo', "reply({ type: 'echo' })", 1, 'expected "echo_ok" or "error"'],
  ['echo', 'reply({})', 1, 'malformed at "echo"'],
  ['echo', "throw new Error('oops')", 1, 'oops'],
  ['broadcast', '', 3, 'n0 never confirmed topology'],
  [
    'g-set',
    "if (body.type === 'add') reply({}); " +
      "else if (Date.now() % 1e5 < 9e3 || dest !== 'n1') reply({ value: [] })",
    1,
    'lacks it',
  ],
  [
    'g-counter',
    "if (body.type === 'add') reply({}); else if (Date.now() % 1e5 < 9e3) reply({ value: 0 })",
    3,
    'final read of n0',
  ],
  ['txn-rw-register', 'reply({ txn: [] })', 1, 'not its transaction'],
  [
    'echo --availability 0.9',
    "reply(dest === 'n0' ? { type: 'error', code: 11 } : { echo: body.echo })",
    1,
    'maelstrom/availability',
  ],
  [
    'echo --availability 0.5',
    "reply(dest === 'n0' ? { type: 'error', code: 11 } : { echo: body.echo })",
    0,
    'passed',
  ],
])('-w %s with a node that does: %s', async (workload, code, exit, text) => {
  const name = `node-${createHash('sha1')
    .update(workload + code)
    .digest('hex')}`;
  const result = await maelstrom(nodeWith(name, code), `-w ${workload}`);
  expect([result.code, result.out]).toEqual([exit, expect.stringContaining(text)]);
});

test('an error is definite or not by its code', async () => {
  const store = (code: number) =>
    nodeWith(
      `error-${code}`,
      `const all = (globalThis.all ??= []);
      if (body.type === 'read') return reply({ value: all });
      reply(all.push(body.element) % 2 ? {} : { type: 'error', code: ${code} });`,
    );
  expect((await maelstrom(store(13), '-w g-set --node-count 1')).code).toBe(0);
  expect((await maelstrom(store(14), '-w g-set --node-count 1')).code).toBe(1);
});

test('a node may read chunks, write a line in pieces, and be slow to start', async () => {
  const node = written(
    'pieces',
    `#!/usr/bin/env node
    let isReady = false;
    process.stdin.on('data', (chunk) => {
      const { src, dest, body } = JSON.parse(chunk);
      if (!isReady && body.type !== 'init') throw new Error('too early');
      const reply = { ...body, type: body.type + '_ok', in_reply_to: body.msg_id };
      const line = JSON.stringify({ src: dest, dest: src, body: reply }) + '\\n';
      setTimeout(() => {
        isReady = true;
        process.stdout.write(line.slice(0, 9));
        process.stdout.write(new TextEncoder().encode(line.slice(9, 20)));
        require('fs').writeSync(1, line.slice(20));
      }, isReady ? 0 : 500);
    });`,
  );
  expect((await maelstrom(node, '-w echo')).out).toContain('50 ok');
});

test('a blocking read of the input is not simulated, and is no failure', async () => {
  const node = written('blocking.cjs', "require('fs').readSync(0, Buffer.alloc(100));");
  const { code, err } = await maelstrom(node, '-w echo');
  expect([code, err]).toEqual([3, expect.stringContaining('use process.stdin')]);
});

test('a node for Deno that does not name it is not accused', async () => {
  const node = written('deno.js', "import 'https://example.invalid/lines.ts';");
  const { code, err } = await maelstrom(node, '-w echo');
  expect([code, err]).toEqual([3, expect.stringContaining('written for Deno or Bun')]);
});

test('a crash loses what was acknowledged before it was synced', async () => {
  const node = nodeWith(
    'disk',
    `const fs = require('fs');
    const all = fs.existsSync('set') ? JSON.parse(fs.readFileSync('set', 'utf8')) : [];
    if (body.type === 'read') return reply({ value: all });
    fs.writeFileSync('next', JSON.stringify([...all, body.element]), { flush: true });
    fs.renameSync('next', 'set');
    if (process.argv[2] === 'sync') fs.fsyncSync(fs.openSync('.', 'r'));
    reply({});`,
  );
  const flags = '-w g-set --node-count 1 --nemesis crash --test-count 10';
  expect((await maelstrom(node, `${flags} sync`)).code).toBe(0);
  expect((await maelstrom(node, flags)).code).toBe(1);
});

test('weaker consistency models allow more', async () => {
  const local = nodeWith(
    'local',
    `const store = (globalThis.store ??= {});
    const step = ([f, k, v]) => [f, k, f === 'r' ? store[k] ?? null : (store[k] = v)];
    reply({ txn: body.txn.map(step) });`,
  );
  const flags = '-w txn-rw-register --availability total --nemesis partition --consistency-models';
  expect((await maelstrom(local, `${flags} read-uncommitted,read-committed`)).code).toBe(0);
  expect((await maelstrom(local, `${flags} strict-serializable`)).code).toBe(1);
  expect((await maelstrom(local, `${flags} serialisable`)).code).toBe(2);
});

test('the logs are those of the run', async () => {
  const node = nodeWith('logs', "console.error('echoing'); reply({ echo: body.echo });");
  const { err } = await maelstrom(node, '-w echo --log-stderr --log-net-send --log-net-recv');
  const counts = [/: echoing/g, / send /g, / recv /g].map((words) => err.match(words)?.length);
  expect(counts).toEqual([50, 100, 100]);
});

test('sections without effect and requests without meaning are refused', async () => {
  const validate = (more: string) =>
    cli(['validate', written('test.yaml', `maelstrom:\n  bin: ./mute.cjs\n${more}`)]);
  expect((await validate('faults: [kill]')).code).toBe(0);
  for (const [more, why] of [
    ['workload: { clients: 2 }', 'workload cannot be combined with maelstrom'],
    ['  operations: [{ at: 1s, client: c1, body: { type: txn } }]', 'not a lin-kv request'],
    ['  operations: [{ at: 1s, client: c9, body: { type: read, key: 1 } }]', 'no client c9'],
    ['  rate: fast', 'rate'],
  ] as const) {
    const { code, out, err } = await validate(more);
    expect([code, out + err]).toEqual([2, expect.stringContaining(why)]);
    expect(out + err).not.toMatch(/no protocol|cluster_config/);
  }
});

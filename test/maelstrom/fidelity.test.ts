/** Nodes with the habits of other languages get Maelstrom's verdict, except for bad replies. */
import { expect } from 'vitest';
import { maelstrom, nodeWith } from './harness.ts';
import { slow } from '../helpers/slow.ts';

/** A broadcast node for a cluster of one. `read` is an expression for the fields of a read. */
const single = (read: string, other = '{}') =>
  `const all = (globalThis.all ??= []);
  if (body.type === 'broadcast') all.push(body.message);
  reply(body.type === 'read' ? ${read} : ${other});`;
const first = `if (!globalThis.hasRead && body.type === 'broadcast') return;
  globalThis.hasRead ||= body.type === 'read';`;
const raw = (fields: string) =>
  `console.log('{"src":"' + dest + '","dest":"' + src + '","body":{"type":"' + body.type +
    '_ok","in_reply_to":' + body.msg_id + ',' + ${fields} + '}}');`;
const registers = (initial: number) =>
  `const store = (globalThis.store ??= {});
  const step = ([f, k, v]) => [f, k, f === 'r' ? store[k] ?? ${initial} : (store[k] = v)];
  reply({ txn: body.txn.map(step) });`;
const next = '(globalThis.n = (globalThis.n ?? 0) + 1)';
const echo = 'reply({ echo: body.echo });';
const [broadcast, ids] = ['broadcast --node-count 1', 'unique-ids --node-count 3'];

const cases: [name: string, flags: string, code: string, exit: number, text: string][] = [
  [
    'extra-field',
    broadcast,
    single('{ messages: all }', '{ message: body.message }'),
    1,
    'malformed at "message"',
  ],
  [
    'topology-kept',
    broadcast,
    single('{ messages: all }', '{ topology: body.topology }'),
    1,
    'malformed at "topology"',
  ],
  ['null-msg-id', 'echo', 'reply({ echo: body.echo, msg_id: null })', 1, 'malformed at "msg_id"'],
  [
    'nil-slice',
    `${broadcast} --time-limit 20`,
    first + single('{ messages: all.length ? all : null }'),
    0,
    'read  ',
  ],
  [
    'omitted-if-empty',
    `${broadcast} --time-limit 20`,
    first + single('(all.length ? { messages: all } : {})'),
    1,
    'malformed at "messages"',
  ],
  ['repeats-elements', broadcast, single('{ messages: [...all, ...all] }'), 0, '--test-count 100'],
  ['starts-at-0', 'txn-rw-register --node-count 1', registers(0), 0, '20 ok'],
  [
    'starts-at-7',
    'txn-rw-register --node-count 1',
    registers(-7),
    1,
    '✗ maelstrom/txn-rw-register: ',
  ],
  ['empty-line', 'echo', `${echo} console.log();`, 1, 'is empty'],
  [
    'outside-body',
    'echo',
    'console.log(JSON.stringify({ src: dest, dest: src, body, at: 1 }))',
    1,
    '"at" outside',
  ],
  ['needs-id', 'echo', `if (Number.isInteger(JSON.parse(line).id)) ${echo}`, 0, '20 ok'],
  ['exits', 'echo', `${echo} if (${next} > 3) process.exit(0);`, 1, 'exited during the test'],
  ['pid', ids, `reply({ id: process.pid + '-' + ${next} })`, 0, '20 ok'],
  ['start-time', ids, `reply({ id: started + '-' + ${next} })`, 0, '20 ok'],
  [
    '64-bits',
    'unique-ids --node-count 1',
    raw(`'"id":' + (2n ** 62n + BigInt(${next}))`),
    0,
    '20 ok',
  ],
  ['64-bits-twice', ids, raw(`'"id":' + (2n ** 62n + BigInt(${next}))`), 1, 'generated twice'],
  [
    '64-bits-stored',
    'echo --node-count 1',
    `
    const ask = (fields) =>
      console.log('{"src":"n0","dest":"lin-kv","body":{"key":1,' + fields + '}}');
    if (body.type === 'echo') ask('"type":"write","msg_id":1,"value":9007199254740993');
    if (body.type === 'write_ok') ask('"type":"read","msg_id":9007199254740995');
    if (body.type === 'read_ok' && !/:9007199254740993,.*:9007199254740995}/.test(line))
      throw new Error(line);
    if (body.type === 'echo') ${echo}`,
    0,
    'servers  ',
  ],
];

slow.each(cases)('%s', async (name, flags, code, exit, text) => {
  const start = 'const started = Date.now();';
  const result = await maelstrom(nodeWith(name, code, start), `--time-limit 2 -w ${flags}`);
  expect([result.code, result.out + result.err]).toEqual([exit, expect.stringContaining(text)]);
  if (name === 'nil-slice') expect(result.out + result.err).not.toContain('malformed');
});

slow('a flag with a wrong dash is refused', async () => {
  const { code, err } = await maelstrom(nodeWith('dash', echo), '-w echo –-nemesis partition');
  expect([code, err]).toEqual([2, expect.stringContaining('–-nemesis has a wrong dash')]);
});

slow('messages are counted until the last reply', async () => {
  const gossip = `if (body.type === 'topology')
      setInterval(() => send(dest === 'n0' ? 'n1' : 'n0', { type: 'hello' }), 100);
    if (body.type !== 'hello') reply(body.type === 'read' ? { messages: [] } : {});`;
  const flags = '-w broadcast --node-count 2 --rate 0 --json';
  const { statistics } = JSON.parse((await maelstrom(nodeWith('gossip', gossip), flags)).out);
  expect(statistics.messages.servers).toBe(2 * 150);
});

slow('a story leaves out logs that repeat a message, also while nodes start', async () => {
  const start = `console.error('Received {"type":"init"}'); console.error('warming up');`;
  const node = nodeWith('chatty', 'reply({ echo: 0 });', start);
  const { out } = await maelstrom(node, '-w echo --node-count 1 --time-limit 1');
  expect(out).toContain('n0 logs: warming up');
  expect(out).not.toContain('Received');
});

/**
 * `schism check`, in this process: verdicts, exit codes, JSON, the HTML report, and usage errors.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { cli, temporaryFolder } from './harness.ts';

const folder = temporaryFolder();
const path = (name: string) => join(folder, name);

/** Lines of an etcd log: process, type, operation, argument. */
const log = (...rows: readonly (readonly string[])[]): string =>
  rows.map((row) => `INFO  jepsen.util - ${row.join('\t')}\n`).join('');

const write = [
  ['1', ':invoke', ':write', '1'],
  ['1', ':ok', ':write', '1'],
] as const;
const read = (value: string) => [
  ['2', ':invoke', ':read', 'nil'],
  ['2', ':ok', ':read', value],
];

writeFileSync(path('good.log'), log(...write, ...read('1')));
writeFileSync(path('stale.log'), log(...write, ...read('nil')));
writeFileSync(path('twice.edn'), twice());
writeFileSync(path('bad.log'), log(['1', ':invoke', ':wrte', '1'], ['x']));

/** A list with one element appended twice: nothing can be inferred from it. */
function twice(): string {
  return ['invoke', 'ok', 'invoke', 'ok']
    .map((type) => `{:process 0, :type :${type}, :f :txn, :value [[:append 1 1]]}\n`)
    .join('');
}

test('a valid history exits with 0, an invalid one with 1, an unknown one with 3', async () => {
  const good = await cli(['check', path('good.log')]);
  expect(good.out).toMatch(/^✓ valid .*cas-register linearizable \(2 operations/);
  expect(good.code).toBe(0);
  const stale = await cli(['check', path('stale.log')]);
  expect(stale.out).toContain(
    "process 1's write 1 completed before process 2's read → null was invoked.",
  );
  expect(stale.code).toBe(1);
  const unknown = await cli(['check', path('twice.edn')]);
  expect(unknown.out).toContain('reason: an element is appended twice');
  expect(unknown.code).toBe(3);
});

test('of several histories the worst verdict decides; --json prints a line for each', async () => {
  const files = ['good.log', 'stale.log', 'twice.edn'].map(path);
  const { out, err, code } = await cli(['check', ...files, '--json']);
  const objects = out
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as object);
  expect(objects).toMatchObject([
    { verdict: 'valid', operations: 2, counterexample: null },
    { verdict: 'invalid', operations: 2, counterexample: { minimal: true } },
    { verdict: 'unknown', operations: 2, counterexample: null },
  ]);
  for (const object of objects) {
    expect(object).toHaveProperty('configurations', expect.any(Number));
    expect(object).toHaveProperty('cpuMs', expect.any(Number));
  }
  expect([err, code]).toEqual(['', 1]);
});

test('the counterexample of --json is a history that can be checked again', async () => {
  const { out } = await cli(['check', path('stale.log'), '--json']);
  const { counterexample } = JSON.parse(out) as { counterexample: { operations: object[] } };
  const input = counterexample.operations.map((each) => `${JSON.stringify(each)}\n`).join('');
  const again = await cli(['check', '-'], { input });
  expect(again.out).toContain('✗ invalid');
  const weaker = await cli(['check', '-', '--consistency', 'sequential'], { input });
  expect(weaker.code).toBe(0);
});

test('--initial sets the initial value', async () => {
  const input = log(...read('7'));
  expect((await cli(['check', '-'], { input })).code).toBe(1);
  expect((await cli(['check', '-', '--initial', '7'], { input })).code).toBe(0);
});

test('the HTML report is self-contained and escapes text', async () => {
  const input = [
    { client: '<b>', input: { type: 'write', value: '</div>' }, invokedAt: 1, completedAt: 2 },
    { client: 'c2', input: { type: 'read' }, invokedAt: 3, completedAt: 4 },
  ]
    .map((each) => `${JSON.stringify({ ...each, outcome: 'ok', output: null })}\n`)
    .join('');
  const { code } = await cli(['check', '-', '--html', path('page.html')], { input });
  expect(code).toBe(1);
  const page = readFileSync(path('page.html'), 'utf8');
  expect(page).toContain('&lt;b&gt;');
  expect(page).not.toContain('<b>');
  expect(page).not.toMatch(/https?:|src=|<link|@import|url\(/);
  expect(page.match(/class="conflict"/g)?.length).toBeGreaterThanOrEqual(3);
  expect(page).toContain('outcome unknown');
  expect((await cli(['check', '-'], { input })).out).toContain('add --html');
  expect(page).toContain('prefers-color-scheme:dark');
});

test('the problems of all files are reported, and the readable files are checked', async () => {
  const { code, out, err } = await cli(['check', path('good.log'), path('bad.log')]);
  expect(code).toBe(2);
  expect(out).toMatch(/^✓ valid .*good\.log.*\n$/);
  expect(err).toContain('bad.log:1: :wrte: expected :read, :write or :cas');
  expect(err).toContain('bad.log:2: expected "jepsen.util - PROCESS');
});

test.each([
  [['--model', 'regster'], 'did you mean register?'],
  [['--format', 'ednn'], 'did you mean edn?'],
  [['--consistency', 'linearisable'], 'expected one of linearizable, sequential'],
  [['--configurations', '0'], 'Expected a whole number above 0.'],
])('an invalid option says what was expected: %j', async (args, expected) => {
  const { code, err } = await cli(['check', path('good.log'), ...args]);
  expect(err).toContain(expected);
  expect(code).toBe(2);
});

const event = (process: string, type: string, f: string, value: string): string =>
  `{:process ${process}, :type :${type}, :f :${f}, :value ${value}}\n`;
const done = (f: string, given: string, result = given): string =>
  event('0', 'invoke', f, given) + event('0', 'ok', f, result);

test.each([
  ['a read before its write', done('read', 'nil', '0') + done('write', '0'), true],
  ['a swap', done('cas', '[0 1]'), true],
  ['a transaction', done('txn', '[[:r 1 nil] [:w 2 1]]', '[[:r 1 0] [:w 2 1]]'), true],
  ['another key', done('write', '[1 0]') + done('read', '[2 nil]', '[2 0]'), true],
  ['a stale read', done('write', '0') + done('write', '1') + done('read', 'nil', '0'), false],
  ['another value', done('write', '1') + done('read', 'nil', '10'), false],
])('whether a report names --initial 0: %s', async (_, text, isNamed) => {
  writeFileSync(path('zero.edn'), text);
  const { code, out } = await cli(['check', path('zero.edn')]);
  expect([code, out.includes('--initial 0')], out).toEqual([1, isNamed]);
  const given = await cli(['check', path('zero.edn'), '--initial', '0']);
  expect([given.code, given.out.includes('--initial 0')]).toEqual([isNamed ? 0 : 1, false]);
});

const nemesis = [':nemesis', ':info', ':start', 'nil'];
const withNemesis = [nemesis, write[0], nemesis, write[1], ...read('2')];
const asMap = ([process = '', type = '', f = '', value = '']: readonly string[]): string =>
  event(process, type.slice(1), f.slice(1), value);

test.each([
  ['etcd.log', log(...withNemesis)],
  ['history.txt', withNemesis.map((row) => `${row.join('\t')}\n`).join('')],
  ['history.edn', withNemesis.map(asMap).join('')],
])('start and end count the events of the nemesis: %s', async (name, text) => {
  writeFileSync(path(name), text);
  expect((await cli(['check', path(name)])).out).toMatch(/ 4 … 5 +read → 2/);
  const { counterexample } = JSON.parse((await cli(['check', path(name), '--json'])).out);
  expect(counterexample.operations).toMatchObject([
    { invokedAt: 2, completedAt: 3, start: 4, end: 5 },
  ]);
});

test('the context in the page has the stale read, however many operations precede it', async () => {
  const others = Array.from({ length: 600 }, () => read('1')).flat();
  const lastRead = read('7').map(([, ...rest]) => ['9', ...rest]);
  const first = write.map(([process, type, f]) => [process, type, f, '7']);
  writeFileSync(path('long.log'), log(...first, ...write, ...others, ...lastRead));
  await cli(['check', path('long.log'), '--html', path('long.html')]);
  const [, context = ''] = readFileSync(path('long.html'), 'utf8').split('<details>');
  expect(context).toMatch(/the first and last of the 60\d operations/);
  expect(context).toMatch(/class="conflict"[^>]*>read → 7/);
});

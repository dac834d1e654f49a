/** The built-in invariants of programs. Each has a run that violates it. */
import { expect, test } from 'vitest';
import { always } from '../../sim/programs/cluster/checks/rules.ts';
import { runPrograms } from './run-programs.ts';

const supervised = { programs: { one: { run: './one.ts', restart: '100ms' } } };

test('a crash loop is found even if the run ends between two failures', async () => {
  const one = "setTimeout(() => { throw new Error('again'); }, 800);";
  const { violation } = await runPrograms({ one }, supervised);
  expect(violation).toBe('one is in a crash loop: it has failed 5 times');
});

test.each([
  ['once, just before the end', "setTimeout(() => { throw new Error('once'); }, 4950);"],
  [
    'in its first second only',
    'if (new Date().getSeconds() < 1) throw 1; setInterval(() => {}, 99);',
  ],
])('a program that fails %s is not in a crash loop', async (_when, one) => {
  const faults = [{ at: '2s', pause: 'one', for: '1ms' }];
  expect((await runPrograms({ one }, { ...supervised, faults })).violation).toBe(null);
});

test.each([
  [
    'redis',
    {},
    "net.connect(6379, 'service').end('*1\\r\\nnonsense\\r\\n')",
    'an invalid Redis request',
  ],
  [
    'mqtt',
    {},
    "net.connect(1883, 'service').end('GET / HTTP/1.1\\r\\n')",
    'an invalid MQTT packet',
  ],
  ['http', { routes: [] }, "await fetch('http://service/x')", 'GET /x matches no route'],
])('the stand-in for %s reports its misuse', async (run, options, call, words) => {
  const programs = { service: { run, options }, one: { run: './one.ts' } };
  const { violation } = await runPrograms({ one: `import net from 'net'; ${call}` }, { programs });
  expect(violation).toMatch(/^service received an invalid request: /);
  expect(violation).toContain(words);
});

test.each([
  ['ends in time', 50, ['start', 'done', 'start']],
  ['is still there when it is to start again', 3000, ['start', 'start']],
])('a program that receives SIGTERM and %s is started once more', async (_how, ms, lines) => {
  const one = `
    console.log('start');
    setInterval(() => {}, 1000);
    process.on('SIGTERM', () => {
      setTimeout(() => console.log('done'), ${ms});
      setTimeout(() => process.exit(143), ${ms + 1});
    });`;
  const told = await runPrograms({ one }, { faults: [{ at: '1s', stop: 'one', for: '1s' }] });
  expect(told).toMatchObject({ said: lines.map((line) => `one: ${line}`), violation: null });
});

test('random faults crash a program that has no peers', async () => {
  const rest = { duration: '30s', random_faults: { kinds: ['crashes'], every: '1s' } };
  const { said } = await runPrograms({ one: "console.log('start');" }, rest);
  expect(said.length).toBeGreaterThan(1);
});

test('rules get unique ids, in any alphabet', () => {
  const titles = ['a < b', 'a > b', '一人だけ', '?'];
  const rules = Object.fromEntries(titles.map((title) => [title, () => true]));
  const ids = always(rules, []).map(({ id }) => id.slice('always/'.length));
  expect(ids).toEqual(['a-b', 'a-b-2', '一人だけ', 'rule']);
});

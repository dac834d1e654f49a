/** Errors in a user's protocol or histories, and inputs with very many errors. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { UserModuleError } from '../../sim/cli/terminal/thrown.ts';
import { cli, cliProcess, temporaryFolder, tinyScenario } from './harness.ts';
import { withSlashes } from '../helpers/paths.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();
// tsx inlines a CommonJS file, whose lines are then unknown.
writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');

function file(name: string, text: string): string {
  const path = join(folder, name);
  writeFileSync(path, text);
  return path;
}

/** Writes a modified copy of the example lock. Returns its scenario, with `more` appended. */
function locked(name: string, change: string, more = ''): string {
  const source = withSlashes(join(process.cwd(), 'test/examples/lock.ts'));
  const lock = `import { protocol as lock } from '${source}';\n`;
  file(`${name}.ts`, `${lock}${change}`);
  const scenario = `protocol: ./${name}.ts\ncluster_config: { nodes: 3 }\nduration: 1s\n`;
  return file(`${name}.yaml`, `name: a lock with a mistake\n${scenario}${more}`);
}

/** The lock with a custom handler for the timer `want`. */
function wanting(handler: string): string {
  return `export const protocol = { ...lock, onTimer: { ...lock.onTimer, ${handler} } };`;
}

test.each([
  [
    'a timer that never fires',
    "want: (_state, effects) => effects.setTimer('want', NaN, NaN)",
    'timer want: expected at most 2 hours, minimum first; found NaN to NaN ms',
  ],
  [
    'a timer with a reversed range',
    "want: (_state, effects) => effects.setTimer('want', 20, 10)",
    'timer want: expected at most 2 hours, minimum first; found 20 to 10 ms',
  ],
  [
    'a timer without a handler',
    "want: (_state, effects) => effects.setTimer('wnat', 1, 1)",
    'no handler for the timer wnat',
  ],
  [
    'a message to an unknown node',
    "want: (_state, effects) => effects.send('n9', { type: 'Acquire' })",
    'there is no node n9; the nodes are n1 to n3',
  ],
  ['an async handler', 'async want() {}', 'a handler must not be async'],
])('%s is an error of its handler, not of the simulator', async (name, handler, sentence) => {
  const scenario = locked(name.replaceAll(' ', '-'), wanting(handler));
  const { code, out } = await cli([scenario, '--no-trace']);
  expect(out).toContain(sentence);
  expect(out).toContain('✗ protocol/handlers-do-not-throw: ');
  expect(code).toBe(1);
});

test.each([
  ['field', 'export const protocol = { ...lock, tolerates: [] };', ''],
  ['key', 'export const protocol = lock;', 'tolerates: [any-quorum]\n'],
])('`tolerates` as a %s is pointed to the export', async (name, change, more) => {
  const { code, out, err } = await cli(['validate', locked(`tolerates-${name}`, change, more)]);
  expect([code, out + err]).toEqual([2, expect.stringContaining('export const tolerates')]);
});

test('a text in place of a program is pointed to `run`', async () => {
  const { out, err } = await cli(['validate', file('bare.yaml', 'programs: { db: redis }')]);
  expect(out + err).toContain('expected { run: "redis" }');
});

test('onPersisted must not be async either', async () => {
  const want = 'want: (_state, effects) => void effects.persist()';
  const own = `{ ...lock, onTimer: { ...lock.onTimer, ${want} }, async onPersisted() {} }`;
  const { code, out } = await cli([
    locked('persisted', `export const protocol = ${own};`),
    '--no-trace',
  ]);
  expect(out).toContain('a handler must not be async');
  expect(code).toBe(1);
});

slow('an exception on restart is a violation, unlike one on the first start', () => {
  const start = `start(durable, options, effects) {
    if (durable !== null) throw new Error('no way back');
    effects.persist();
    return lock.start(durable, options, effects);
  }`;
  const faults = 'faults: [{ at: 100ms, crash: n2, for: 100ms }]\n';
  const path = locked('again', `export const protocol = { ...lock, ${start} };`, faults);
  const { code, out } = cliProcess([path, '--no-trace']);
  expect(out).toMatch(/a node threw on restart: .*again.ts: start failed: no way back/);
  expect(out).toMatch(/thrown at .*start .*again\.ts:3:\d+/);
  expect(code).toBe(1);
});

test('a file that tsx has inlined is reported by its name, if it has no source map', () => {
  const error = new Error('no');
  const url = 'data:text/javascript,__filename%3D%22%2Fhome%2Flock.ts%22%3B(()%3D%3E1:9:5';
  error.stack = `Error: no\n    at Object.want (${url})\n`;
  const { message } = new UserModuleError(error, 'no');
  expect(message).toBe('no\n  thrown at Object.want (/home/lock.ts)');
});

test("an error has its line even in a folder named like one of Schism's", () => {
  const error = new Error('no');
  error.stack = 'Error: no\n    at fail (node:internal/assert:1:1)\n    at f (/my/sim/a.js:9:5)';
  expect(new UserModuleError(error, 'no').problems).toMatchObject([
    { file: '/my/sim/a.js', line: 9 },
  ]);
});

test('an option must have the type of its default', async () => {
  const change = 'export const defaultOptions = { lease: false };\nexport const protocol = lock;';
  const { code, err } = await cli([locked('option', change, 'options: { lease: soon }\n')]);
  expect(err).toContain('expected true or false, found "soon"');
  expect(code).toBe(2);
});

test('a module with a missing import is not itself reported as missing', async () => {
  const { code, err } = await cli([locked('lacking', "import './nowhere.ts';")]);
  expect(err).toContain('nowhere.ts');
  expect(err).not.toContain('no such file beside the scenario');
  expect(code).toBe(2);
});

test('a diverging replay suggests that a handler is not deterministic', async () => {
  const count = "want: (_state, effects) => effects.send('n1', { type: 'Release', loan: calls++ })";
  const trace = join(folder, 'calls.msgpack');
  await cli([locked('calls', `let calls = 0;\n${wanting(count)}`), '--out', trace]);
  const { code, out } = await cli(['replay', trace]);
  expect(out).toContain('Either the protocol has changed, or a handler is not deterministic');
  expect(code).toBe(4);
});

test('only the first hundred problems are shown, but all are counted', async () => {
  const faults = '  - { at: 1ms, crsh: n1 }\n'.repeat(120);
  const { err } = await cli([file('many.yaml', tinyScenario(`faults:\n${faults}`))]);
  expect(err.match(/unknown key "crsh"/g)).toHaveLength(100);
  expect(err).toMatch(/\d+ problems, of which the first 100 are shown\n$/);
});

test('a history that cannot be read does not hide what is wrong with the others', async () => {
  const half = file('half.jsonl', '{"type":"invoke"\n');
  const { code, err } = await cli(['check', join(folder, 'missing.jsonl'), half]);
  expect(err).toContain('there is no file');
  expect(err).toContain('half.jsonl:1: expected one JSON object');
  expect(code).toBe(2);
});

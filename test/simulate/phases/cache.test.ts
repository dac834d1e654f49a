/** The setup, the trial start and the determinism check are cached on disk, and never stale. */
import { mkdirSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { afterEach, expect, vi } from 'vitest';
import { Incarnation } from '../../../sim/programs/node/incarnation.ts';
import { programStates } from '../../../sim/programs/cluster/index.ts';
import { catalogue } from '../../../sim/load/registry/index.ts';
import { openScenario } from '../../../sim/load/run/index.ts';
import { runScenario } from '../../../sim/trace/index.ts';
import { temporaryFolder } from '../../cli/harness.ts';
import { slow } from '../../helpers/slow.ts';

const top = temporaryFolder();
afterEach(() => void vi.restoreAllMocks());

type Files = Record<string, string>;

/** A file that changes in the millisecond in which it is read is never cached. */
async function write(folder: string, files: Files) {
  for (const [name, text] of Object.entries(files)) {
    const path = join(folder, name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
  }
  await sleep(20);
}

let opened = 0;

/** Opens the scenario as a new process would, and tells what had to be done for that. */
async function open(folder: string, scenario: object) {
  const [begin, check] = [
    vi.spyOn(Incarnation, 'begin'),
    vi.spyOn(Incarnation.prototype, 'findDivergence'),
  ];
  // Only slow work is stored, so each process start takes a second.
  const now = Date.now.bind(Date);
  vi.spyOn(Date, 'now').mockImplementation(() => now() + 1000 * begin.mock.calls.length);
  const text = JSON.stringify({ name: `test ${opened++}`, duration: '1s', ...scenario });
  const result = await openScenario(text, join(folder, 'test.yaml'), catalogue);
  if (!result.ok) throw new Error(JSON.stringify(result.problems));
  const prepared = result.open.prepare('1');
  const started = begin.mock.calls.map(([, , { id }]) => id);
  const isChecked = check.mock.calls.length > 0;
  vi.restoreAllMocks();
  const { world, hash } = runScenario(prepared, {});
  return { started, isChecked, hash, world, seen: programStates(world)[0]?.shown['seen'] };
}

const project: Files = {
  'package.json': '{}',
  'api.cjs': `const seen = require('fs').readFileSync('seen', 'utf8');
    require('schism/observe').observe({ seen });`,
  'setup.cjs': `const fs = require('fs');
    const attempt = (read) => { try { return read(); } catch { return 'none'; } };
    fs.writeFileSync('seen', [
      require('./own.cjs'), require('dependency'), process.env.WORD,
      ...['./late/a.cjs', './later/b.cjs', 'optional'].map((name) => attempt(() => require(name))),
      ...['data/a.sql', 'data/.env'].map((name) => attempt(() => fs.readFileSync(name))),
      fs.readdirSync('migrations'),
    ].join());`,
  'own.cjs': 'module.exports = 1;',
  'node_modules/dependency/index.js': 'module.exports = 1;',
  'late/a.cjs': 'module.exports = 1;',
  'later/other.txt': '',
  'data/a.sql': '1',
  'migrations/1.sql': '',
};
const withSetup = (WORD = 'one') => ({
  programs: { api: { run: './api.cjs', env: { WORD } } },
  setup: './setup.cjs',
});
const NEW = 'module.exports = "new";';

slow.each<[string, Files, object?]>([
  ['an imported file', { 'own.cjs': NEW }],
  ['a dependency', { 'node_modules/dependency/index.js': NEW }],
  ['a file that is required at run time', { 'late/a.cjs': NEW }],
  ['a module that was missing', { 'later/b.cjs': NEW }],
  ['a package that was missing', { 'node_modules/optional/index.js': NEW }],
  ['a file that it reads', { 'data/a.sql': 'new' }],
  ['a file that was missing', { 'data/.env': 'new' }],
  ['a folder that it lists', { 'migrations/.new.sql': '' }],
  ['a variable', {}, withSetup('new')],
])('the setup runs once, and again after a change of %s', async (name, change, changed) => {
  const folder = join(top, name.replaceAll(' ', '-'));
  await write(folder, project);
  const first = await open(folder, withSetup());
  expect(first.started).toContain('setup');
  const second = await open(folder, withSetup());
  expect([second.started, second.hash, second.seen]).toEqual([[], first.hash, first.seen]);

  await write(folder, change);
  const third = await open(folder, changed ?? withSetup());
  expect(third.started).toContain('setup');
  expect(third.isChecked).toBe(true);
  // This process remembers that a module was missing.
  if (!/^a (?:module|package) that/.test(name)) expect(third.seen).toContain('new');
});

slow('the options of a stand-in and of the network are part of the key', async () => {
  const folder = join(top, 'options');
  await write(folder, project);
  const { programs, setup } = withSetup();
  const isSetUp = async (options: object, more = {}) => {
    const all = { ...programs, cache: { run: 'redis', options } };
    return (await open(folder, { programs: all, setup, ...more })).started.includes('setup');
  };
  expect(await isSetUp({})).toBe(true);
  expect(await isSetUp({}, { duration: '3s', faults: ['pause'] })).toBe(false);
  // A stand-in is loaded once, and the folder that holds Schism may change at any time after that.
  const checkout = fileURLToPath(new URL('../../..', import.meta.url));
  const { atime, mtime } = statSync(checkout);
  utimesSync(checkout, atime, mtime);
  expect(await isSetUp({ save: '' })).toBe(true);
  expect(await isSetUp({ save: '' })).toBe(false);
  expect(await isSetUp({}, { network_assumptions: { latency_ms: 77 } })).toBe(true);
});

slow('the trial start runs once, and again when a server starts later', async () => {
  const folder = join(top, 'trial');
  const api = (ms: number) =>
    `setTimeout(() => require('net').createServer((one) => one.end()).listen(80), ${ms});`;
  const caller = `const ask = () =>
    require('net').connect(80, 'api').on('error', () => setTimeout(ask, 300)).resume();
  ask();`;
  await write(folder, { 'api.cjs': api(100), 'caller.cjs': caller });
  const scenario = { programs: { api: { run: './api.cjs' }, caller: { run: './caller.cjs' } } };
  expect((await open(folder, scenario)).world.readyAt).toBe(0);
  expect((await open(folder, scenario)).started).toEqual([]);
  await write(folder, { 'api.cjs': api(4000) });
  expect((await open(folder, scenario)).world.readyAt).toBeGreaterThanOrEqual(4_000_000);
});

slow('the determinism check is repeated only for events that it has not seen', async () => {
  const folder = join(top, 'check');
  await write(folder, { 'tick.cjs': 'setInterval(() => {}, 100);' });
  const isChecked = async (more: object) =>
    (await open(folder, { programs: { one: { run: './tick.cjs' } }, ...more })).isChecked;
  expect(await isChecked({ duration: '2s', faults: ['pause'] })).toBe(true);
  expect(await isChecked({ duration: '1s', faults: ['kill', 'crash'] })).toBe(false);
  // The check has seen 20 events so far. Now it sees as many as it ever does.
  expect(await isChecked({ duration: '60s', faults: ['pause'] })).toBe(true);
  expect(await isChecked({ duration: '90s', faults: ['kill'] })).toBe(false);
  expect(
    await isChecked({ duration: '60s', faults: [{ at: '1s', crash: 'one', for: '1s' }] }),
  ).toBe(true);
});

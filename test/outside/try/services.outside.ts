/** `schism try` logs in to ten correct services, writes, and blames none. It finds mutants. */
import { execSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { jsonOf } from '../../../sim/cli/try/command.ts';
import { installedCommand } from '../../../sim/programs/linux/index.ts';
import { dataChecksOf } from '../../../sim/frontends/try/stages.ts';
import { startProject } from '../../../sim/frontends/try/start.ts';
import { cli, temporaryFolder } from '../../cli/harness.ts';
import { amount, isSoak } from '../../helpers/amount.ts';
import { copyLock } from '../locked.ts';
import { useMemoryForFiles } from '../in-memory.ts';

const [root, folder] = [process.cwd(), temporaryFolder()];
useMemoryForFiles();
afterAll(() => process.chdir(root));
beforeAll(() => {
  cpSync(join(import.meta.dirname, 'project'), folder, { recursive: true });
  copyLock(folder, folder);
  const flags = '--legacy-peer-deps --ignore-scripts --no-audit --no-fund --prefer-offline';
  execSync(`npm ci ${flags}`, { cwd: folder });
  process.chdir(folder);
});

const POSTGRES = 'DATABASE_URL=postgres://postgres@localhost/postgres';

async function tried(file: string, env: string, runs: number, ...flags: string[]) {
  writeFileSync('.env', env);
  rmSync('app.sim.test.mjs', { force: true });
  const budget = ['--seed', '1', '--runs', String(runs), '--time', '1h'];
  const { out } = await cli(['try', '--json', '--run', file, ...budget, ...flags]);
  return JSON.parse(out) as ReturnType<typeof jsonOf>;
}

const door = (word: string) => [
  '--openapi',
  'parcels.yaml',
  '--login',
  `POST /door {"word":"${word}"}`,
];
const both = 'no-duplicate no-lost-write';

const services: [string, string, string, string, string[]][] = [
  ['blog.js', 'articles comments users', both, POSTGRES, []],
  ['catalogue.js', 'offers products users', 'no-duplicate', POSTGRES, []],
  ['forms.js', 'tasks users', '', POSTGRES, []],
  ['rooms.js', 'rooms users', both, POSTGRES, []],
  ['polls.mjs', 'polls users votes', 'no-duplicate', POSTGRES, []],
  ['tickets.ts', 'tickets users', both, POSTGRES, []],
  ['links.js', 'links', both, `${POSTGRES}\nAPI_KEY=k3y-of-the-links`, []],
  ['pastes.js', '', 'no-duplicate', 'REDIS_URL=redis://localhost', []],
  ['parcels.js', 'parcels', both, POSTGRES, door('sesame')],
  ['parcels.js', 'parcels', 'no-duplicate', POSTGRES, ['--requests', 'parcels.http']],
];
const tested = services.filter((_, i) => i % amount(3, 1) === 0);

test.each(tested)('%s passes, and writes %s', async (file, tables, checks, env, flags) => {
  const { findings, doubts, reached, dataChecks } = await tried(
    file,
    env,
    amount(4, 200),
    ...flags,
  );
  expect([findings, doubts]).toEqual([[], []]);
  expect(reached?.tables.toSorted().join(' ')).toBe(tables);
  expect(reached?.failed.filter(({ statuses }) => statuses[0] !== 403)).toEqual([]);
  expect(dataChecks.join(' ').replaceAll('service/', '')).toBe(checks);
  expect(readFileSync('app.sim.test.mjs', 'utf8')).not.toContain('k3y');
});

test('a vote that is looked for and then inserted counts twice', async () => {
  const { findings } = await tried('polls.mjs', `${POSTGRES}\nRACES=1`, 4);
  expect(findings).toMatchObject([{ check: 'service/no-duplicate' }]);
});

test.runIf(isSoak)('a room whose insert has failed is lost', async () => {
  const { findings } = await tried('rooms.js', `${POSTGRES}\nLOSES=1`, 200);
  expect(findings).toMatchObject([{ check: 'service/no-lost-write' }]);
});

test('a login that fails shows the request, the answer and the flag', async () => {
  const { doubts, verdict } = await tried('parcels.js', POSTGRES, 2, ...door('please'));
  expect(doubts[0]).toMatch(/POST \/door \{"word":"please"\} gets status 401.*--login/);
  expect(verdict).toBe('inconclusive');
});

/** Only the run without faults, because real servers and the real `node` are slow. */
async function planned(run: string, env: string, ...onRealNode: string[]) {
  writeFileSync('.env', env);
  const wishes = { run, urls: [], seed: 1, onRealNode };
  const { load } = await startProject(wishes, {}, 'a.test.mjs', () => {});
  const checks = dataChecksOf(load).join(' ').replaceAll('service/', '');
  return [load.reached.tables.toSorted().join(' '), checks, load.warmUpS];
}

test('a package that keeps a callback, as Passport does, calls the running service', async () => {
  mkdirSync('node_modules/guard');
  writeFileSync(
    'node_modules/guard/index.js',
    'let f; exports.use = (g) => (f = g); exports.ask = () => f();',
  );
  writeFileSync(
    'guarded.js',
    `const [guard, self] = [require('guard'), {}];
    guard.use(() => self);
    require('express')().get('/a', (_, r) => r.sendStatus(guard.ask() === self ? 200 : 500))
      .listen(3000);`,
  );
  expect((await tried('guarded.js', '', 2)).reached?.succeeded).toEqual(['GET /a']);
});

const has = (name: string) =>
  process.platform === 'linux' && process.arch === 'x64' && Boolean(installedCommand(name, '.'));

test.runIf(has('cc'))('a service on the real node shows its routes and fields', async () => {
  expect(await planned('polls.mjs', POSTGRES, 'app')).toEqual([
    'polls users votes',
    'no-duplicate',
    0,
  ]);
});

for (const [server, url, checks] of [
  ['mongod', 'mongodb://localhost/a', 'no-duplicate'],
  ['mongod', 'mongodb://localhost/a?w=majority', both],
  ['mariadbd', 'mysql://localhost/a', both],
].slice(0, amount(1, 3)) as [string, string, string][]) {
  test.runIf(has(server))(`the writes to ${url} get ${checks}`, async () => {
    expect(await planned('labels.js', `DATABASE_URL=${url}`)).toEqual(['labels', checks, 2]);
  });
}

test('a service is not blamed for a database that nothing names', async () => {
  const { findings, doubts } = await tried('labels.js', '', 2);
  expect([findings, doubts]).toEqual([[], [expect.stringContaining('lacks a server')]]);
});

/** Published database libraries, unchanged: the search finds a wrong use and passes a right one. */
import { execFile } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { beforeAll, describe, expect, test } from 'vitest';
import { cli, temporaryFolder } from '../../cli/harness.ts';
import { amount } from '../../helpers/amount.ts';
import { copyLock } from '../locked.ts';
import { hasServer } from './server.ts';
import { useMemoryForFiles } from '../in-memory.ts';
import { briefSearch } from '../brief-search.ts';

const run = promisify(execFile);
/** On the disk, because the real `node` confirms the crashes of the races. */
const folder = temporaryFolder();
useMemoryForFiles();
const schema =
  'CREATE TABLE counter (id int PRIMARY KEY, n int); INSERT INTO counter VALUES (1, 0)';
/** For a wrong counter and for its fix. */
const COUNTER_RUNS = amount(5, 15);

async function search(name: string, scenario: string, runs: number) {
  const file = join(folder, name);
  writeFileSync(file, scenario);
  const { code, out, err } = await cli([
    'search',
    file,
    '-n',
    `${runs}`,
    '-j',
    '1',
    '-o',
    `${folder}/out/`,
  ]);
  return { code, text: out + err };
}

function scenarioOf(program: string, FIXED: string): string {
  return JSON.stringify({
    name: program,
    programs: {
      db: { run: 'postgres', options: { engine: 'server', schema } },
      app: { run: `./${program}.js`, count: 2, env: { FIXED } },
    },
    always: './rules.js',
    sometimes: './rules.js',
    allowed_faults: [],
    duration: '10s',
    seed: 1,
  });
}

const searchProgram = (program: string, FIXED: string, runs: number) =>
  search('scenario.yaml', scenarioOf(program, FIXED), runs);

test('the lock of the libraries names no registry', () => {
  const lock = readFileSync(join(import.meta.dirname, 'project/package-lock.json'), 'utf8');
  expect(lock).not.toContain('"resolved"');
});

describe.skipIf(!hasServer)('database libraries', () => {
  beforeAll(async () => {
    cpSync(join(import.meta.dirname, 'project'), folder, { recursive: true });
    copyLock(folder, folder);
    const flags = ['--ignore-scripts', '--no-audit', '--no-fund', '--prefer-offline'];
    await run('npm', ['ci', ...flags], { cwd: folder });
    await run('npm', ['run', 'generate'], { cwd: folder });
  }, 600_000);

  test.each([
    ['knex', 9, 10],
    ['drizzle', 11, 12],
    ['postgres', 9, 10],
    ['prisma', 10, 11],
  ])('%s: a lost update has its lines, and a row lock fixes it', async (name, read, write) => {
    const wrong = await searchProgram(`counters/${name}`, 'no', COUNTER_RUNS);
    expect(wrong.text).toContain('✗ always/nothing-is-taken-twice: ');
    const issued = (verb: string) => {
      const lines = wrong.text.matchAll(new RegExp(`db ${verb} .*counter.* (\\S+)$`, 'gim'));
      return [...new Set([...lines].map(([, place]) => place))];
    };
    expect(issued('select'), wrong.text).toEqual([`counters/${name}.js:${read}`]);
    expect(issued('update'), wrong.text).toEqual([`counters/${name}.js:${write}`]);
    const right = await searchProgram(`counters/${name}`, 'yes', COUNTER_RUNS);
    expect(right.code, right.text).toBe(0);
  });

  test.each(['pg-boss', 'graphile-worker'])(
    '%s: each job runs once, and one at a time only in a serial queue',
    async (name) => {
      const file = join(folder, 'scenario.yaml');
      writeFileSync(file, scenarioOf(`queues/${name}`, 'no'));
      const wrong = await briefSearch(file, 1, `${folder}/out`, { runs: 5, budget: 1 });
      expect(wrong).toContain('✗ always/one-job-runs-at-a-time');
      const right = await searchProgram(`queues/${name}`, 'yes', 5);
      expect(right.code, right.text).toBe(0);
    },
  );

  test.each([
    ['prisma-upsert', /ERROR 23505 .*"counter_pkey"/],
    ['drizzle-migrate', /the migration ran 2 times/],
    ['knex-migrate', /uncaught error: create table "knex_migrations/],
  ])('%s: the search finds what the gallery shows, and its remedy passes', async (name, error) => {
    const file = `races/${name}.yaml`;
    const scenario = readFileSync(join(folder, file), 'utf8');
    const wrong = await search(file, scenario, 20);
    expect(wrong.code, wrong.text).toBe(1);
    expect(wrong.text).toMatch(error);
    // Times, waits and the process that loses depend on the seed; the statements do not.
    const page = readFileSync('scenarios/programs/found/README.md', 'utf8');
    const shown = page.split(file)[1]?.split('```')[0] ?? '';
    const statements = shown.match(/→ db .*?(?=: |$)/gm) ?? [];
    expect(statements.length).toBeGreaterThan(3);
    for (const statement of statements) expect(wrong.text).toContain(statement);
    const right = await search(file, scenario.replace("'no'", "'yes'"), amount(6, 20));
    expect(right.code, right.text).toBe(0);
  });
});

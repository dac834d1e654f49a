/** The real server stays inside its folder, cleans up after itself, and reports clear errors. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, existsSync, mkdirSync, readdirSync } from 'node:fs';
import { readlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, test, vi } from 'vitest';
import {
  closeServers,
  limits,
  register,
  takeStep,
} from '../../../sim/programs/stand-ins/postgres/host/states.ts';
import * as supervisor from '../../../sim/programs/stand-ins/postgres/host/supervisor.ts';
import { cli, main, temporaryFolder } from '../../cli/harness.ts';
import { hasServer, runClient } from './clients.ts';

const folder = temporaryFolder();
const scenario = 'scenarios/programs/lost-update.yaml';
const server = { engine: 'server' };
afterEach(() => void vi.unstubAllEnvs());

/** Pids of the processes that work in a folder, even a deleted one. */
function processesIn(path: string): string[] {
  return readdirSync('/proc').filter((pid) => {
    try {
      return readlinkSync(`/proc/${pid}/cwd`).startsWith(path);
    } catch {
      return false;
    }
  });
}

describe.skipIf(!hasServer)('the real server', () => {
  const [file, made] = [join(folder, 'given.txt'), join(folder, 'made.txt')];
  test.each([
    `COPY t FROM '${file}'`,
    `COPY t TO '${made}'`,
    `COPY t TO PROGRAM 'touch ${made}'`,
    `SELECT pg_read_file('${file}')`,
    `SELECT pg_read_file('../../..${file}')`,
    `SELECT pg_stat_file('${file}')`,
    `SELECT pg_ls_dir('${folder}')`,
    `SELECT lo_import('${file}')`,
    `SELECT lo_create(7); SELECT lo_export(7, '${made}')`,
    `CREATE TABLESPACE other LOCATION '${folder}'`,
    `LOAD '${file}'`,
    `CREATE EXTENSION dblink; SELECT dblink_connect('host=${folder}')`,
  ])('withholds the host, and blames no program: %#', async (sql) => {
    chmodSync(folder, 0o777);
    writeFileSync(file, 'text\n');
    const text = `await (await connect())(${JSON.stringify(sql)})`;
    await expect(
      runClient(text, { ...server, schema: 'CREATE TABLE t (line text)' }),
    ).rejects.toMatchObject({
      name: 'NotSimulatedError',
      message: expect.stringContaining('cannot use the files, commands or network') as string,
    });
    expect(existsSync(made)).toBe(false);
  });

  test.each(['its end', 'SIGINT', 'SIGKILL'] as const)('is gone after %s', async (end) => {
    const own = join(folder, end.replace(' ', '-'));
    mkdirSync(own);
    chmodSync(folder, 0o755);
    const runs = end === 'its end' ? ['--runs=4', '--jobs=2'] : ['--runs=100000', '--jobs=1'];
    const env = { ...process.env, TMPDIR: own };
    const child = spawn(process.execPath, [...main, 'run', scenario, '--no-trace', ...runs], {
      env,
    });
    const ended = once(child, 'exit');
    const poll = { timeout: 60_000, interval: 50 };
    await expect.poll(() => processesIn(own).length, poll).toBeGreaterThan(5);
    if (end !== 'its end') child.kill(end);
    await ended;
    const folders = () => readdirSync(own).filter((name) => name.startsWith('schism-postgres'));
    await expect.poll(() => [...processesIn(own), ...folders()], { timeout: 10_000 }).toEqual([]);
  });

  test('gives the same results with several jobs', async () => {
    const results = async (jobs: number) => {
      const args = ['run', scenario, '--runs=4', '--seed=1', '--no-trace', `--jobs=${jobs}`];
      const { code, out } = await cli(args);
      return [code, out.split('\n').filter((line) => /twice/.test(line))];
    };
    expect(await results(2)).toEqual(await results(1));
  });

  test('is replayed by a new server; a replay on another engine says so', async () => {
    const run = (seed: number) =>
      cli([scenario, `--seed=${seed}`, '-o', join(folder, 'found.msgpack')]);
    // Any failing run will do, and a search would also shrink it.
    let found = await run(3);
    for (let seed = 4; seed < 100 && found.code === 0; seed++) {
      found = await run(seed);
    }
    expect(found.out).toMatch(/ticket \d is sold twice/);
    closeServers();
    const replayed = await cli(['replay', join(folder, 'found.msgpack')]);
    expect(replayed.out).toContain('the same run');

    const [file, trace] = [join(folder, 'any.yaml'), join(folder, 'any.msgpack')];
    writeFileSync(file, 'name: any engine\nprograms: { db: { run: postgres } }\nduration: 1s\n');
    expect((await cli([file, '-o', trace])).out).toMatch(/Covered .*Postgres 1\d\./);
    vi.stubEnv('SCHISM_POSTGRES', 'pglite');
    const { code, out } = await cli(['replay', trace]);
    expect([code, out]).toEqual([4, expect.stringMatching(/Postgres 1\d\..*PGlite \d/)]);
  });

  test('stops a statement that never ends, and names it', async () => {
    const { cpuMs } = supervisor.limits;
    supervisor.limits.cpuMs = 300;
    const ran = runClient("await (await connect())('DO $$ BEGIN LOOP END LOOP; END $$')", server);
    await expect(ran.finally(() => (supervisor.limits.cpuMs = cpuMs))).rejects.toMatchObject({
      name: 'NotSimulatedError',
      message: expect.stringMatching(/limit of 0.3 s .*: DO \$\$ BEGIN LOOP/) as string,
    });
    expect((await runClient("log(await (await connect())('SELECT 1'))", server)).said).toEqual([
      '1',
    ]);
  });

  test('delays commits in virtual time, while new users log in', async () => {
    const settings = { commit_delay: 100_000, commit_siblings: 0 };
    const { said } = await runClient(
      `const ask = await connect();
      const insert = async () => {
        for (let i = 0; i < 10; i++) await ask('INSERT INTO t VALUES (1)');
      };
      const began = performance.now();
      await insert();
      log(performance.now() - began >= 1000);
      const inserting = insert();
      for (const user of ['a', 'b', 'c'])
        await (await connect({ user }))('INSERT INTO t VALUES (2)');
      await inserting;
      log(await ask('SELECT count(*) FROM t'));`,
      { schema: 'CREATE TABLE t (n int)', settings },
    );
    expect(said).toEqual(['true', '23']);
  });

  test('names what replication lacks', async () => {
    const slot =
      "await (await connect())(`SELECT pg_create_logical_replication_slot('s', 'pgoutput')`)";
    await expect(runClient(slot, server)).rejects.toThrow("settings: { wal_level: 'logical' }");
    await expect(runClient("await connect({ replication: 'database' })", server)).rejects.toThrow(
      'replication connections are not simulated',
    );
  });

  test.each([
    [{ schema: 'SELECT 1;\nCREATE TABEL t ()' }, 'syntax error at or near "TABEL" (line 2)'],
    [{ extensions: ['absent'] }, 'extension "absent" is not available; install its package'],
    [{ settings: { lock_timeout: 'soon' } }, 'invalid value for parameter "lock_timeout"'],
    [{ settings: { archive_command: 'true' } }, 'not a setting that can be changed here'],
    [{ bin: folder }, `no server is in ${folder}: install Postgres 15 to 18`],
    [{ engine: 'pglite', databases: ['a'] }, 'databases needs the real server'],
    [{ replica_of: 'app' }, '"app" is not a Postgres primary'],
  ])('refuses %o before any run', async (options, message) => {
    await expect(runClient('', options)).rejects.toThrow(message);
  });

  test('refuses a version that is too old', async () => {
    const bin = join(folder, 'old');
    mkdirSync(bin);
    for (const name of ['postgres', 'initdb']) {
      writeFileSync(join(bin, name), '#!/bin/sh\necho "postgres (PostgreSQL) 14.2"', {
        mode: 0o755,
      });
    }
    await expect(runClient('', { bin })).rejects.toThrow(/14\.2 in .* is not supported: install/);
  });
});

describe('the list of steps', () => {
  const step = (connection: number) => JSON.stringify(['wake', connection, 0, 0, 0, '']);
  function counting(setup: string, isRepeatable: boolean) {
    const calls = { taken: 0 };
    const take = () => {
      calls.taken++;
      return { outputs: [], wakeAt: isRepeatable ? 0 : calls.taken, hasSynced: false };
    };
    register(setup, 'db', () => ({ take, reset() {}, close() {} }));
    return calls;
  }

  test('fails when a server gives another reply to the same step', () => {
    counting('unsteady', false);
    const first = takeStep('unsteady', 'db', null, step(1));
    takeStep('unsteady', 'db', first, step(2));
    const [output] = takeStep('unsteady', 'db', first, step(3)).data.outcome.outputs;
    expect(output).toMatchObject({
      kind: 'failed',
      why: expect.stringContaining('different replies') as string,
    });
  });

  test('serves known steps from its cache, up to its limit', () => {
    const calls = counting('steady', true);
    for (const connection of [1, 1]) takeStep('steady', 'db', null, step(connection));
    expect(calls.taken).toBe(1);
    const { knownBytes } = limits;
    limits.knownBytes = 0;
    for (const connection of [2, 1]) takeStep('steady', 'db', null, step(connection));
    limits.knownBytes = knownBytes;
    expect(calls.taken).toBe(3);
  });
});

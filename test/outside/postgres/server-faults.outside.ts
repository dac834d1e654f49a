/** Each fault of the real server exposes a buggy program, and a correct program passes. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { simulate, type SimulateOptions } from '../../../sim/index.ts';
import { postgres } from '../../../sim/programs/stand-ins/index.ts';
import { temporaryFolder } from '../../cli/harness.ts';
import { hasServer, prelude, runClient } from './clients.ts';
import { firstFailure } from '../first-failure.ts';
import { useMemoryForFiles } from '../in-memory.ts';

useMemoryForFiles();

const schema = 'CREATE TABLE t (n int); CREATE TABLE once (n int PRIMARY KEY)';
const folder = temporaryFolder();

/** Inserts 1, 2, 3, … and tries again after any error; checks the table after each success. */
const writer = `
  const { INSERT = 'INSERT INTO once VALUES ($1) ON CONFLICT DO NOTHING' } = process.env;
  const hosts = (process.env.HOSTS ?? 'db').split(',');
  const timeouts = { connectionTimeoutMillis: 300, query_timeout: 300 };
  let ask;
  async function surely(sql, values) {
    for (let tries = 0; ; tries++) {
      const host = hosts[tries % hosts.length];
      ask ??= await connect({ host, ...timeouts }).catch(() => {});
      const answer = await ask?.(sql, values);
      if (/^\\d{0,4}$/.test(answer)) return Number(answer);
      ask?.client.end();
      ask = undefined;
      await sleep(100);
    }
  }
  for (let n = 1; n <= 12; n++) {
    await surely(INSERT, [n]);
    const rows = await surely('SELECT count(*) FROM ' + INSERT.split(' ')[2]);
    if (rows !== n) throw new Error(rows < n ? 'a commit is lost' : 'inserted twice');
  }`;

describe.skipIf(!hasServer)('faults of the real server', () => {
  const run = join(folder, 'writer.ts');
  writeFileSync(run, prelude + writer);
  type Programs = SimulateOptions['programs'];
  type Faults = NonNullable<SimulateOptions['faults']>;
  const search = (programs: Programs, faults: Faults, runs: number) =>
    simulate({ programs, faults, runs, seed: 1, duration: '1s', time: '30m' });
  const found = (programs: Programs, faults: Faults) =>
    firstFailure({ programs, faults, runs: 300, duration: '1s' }, import.meta.filename);
  const db = { run: postgres({ engine: 'server', schema }) };

  test('recovery keeps every confirmed commit after kills and power cuts', async () => {
    const { covered } = await search({ db, app: { run } }, { kill: ['db'], crash: ['db'] }, 20);
    expect(covered.faults['kill']).toBeGreaterThan(0);
    expect(covered.faults['crash']).toBeGreaterThan(0);
    expect(covered.engines).toEqual([expect.stringMatching(/^Postgres 1\d\./)]);
  });

  test('recovery ends when it replays dropped tables', async () => {
    const text = `
      const ask = await connect();
      await ask('CREATE TABLE gone (n text PRIMARY KEY); DROP TABLE gone;'.repeat(200));
      await ask('INSERT INTO t VALUES (1)');
      await sleep(3000);
      log(await (await connect())('TABLE t'));`;
    const faults = [{ at: '2s', kill: 'db', for: '100ms' }];
    expect((await runClient(text, { schema }, { faults })).said).toEqual(['1']);
  });

  test('a retry after a lost answer inserts twice, unless it is idempotent', async () => {
    const env = { INSERT: 'INSERT INTO t VALUES ($1)' };
    expect(await found({ db, app: { run, env } }, ['break'])).toContain('twice');
    await search({ db, app: { run } }, ['break'], 15);
  });

  test('synchronous_commit = off loses the last commits, and only those', async () => {
    const text = `
      const ask = await connect();
      await ask('INSERT INTO t VALUES (1)');
      await sleep(1900 - performance.now());
      await ask('INSERT INTO t VALUES (2)');
      log(await ask('TABLE t'));
      await sleep(1000);
      log(await (await connect())('TABLE t'));`;
    const faults = [{ at: '2s', kill: 'db', for: '100ms' }];
    const after = async (settings: object) =>
      (await runClient(text, { schema, settings }, { faults })).said;
    expect(await after({ synchronous_commit: 'off' })).toEqual(['1 2', '1']);
    expect(await after({})).toEqual(['1 2', '1 2']);
  });

  test('a client that vanishes keeps its locks, until keep-alive notices', async () => {
    const text = `
      import { hostname } from 'node:os';
      const ask = await connect();
      if (hostname() === 'app-1') await ask('SELECT pg_advisory_lock(1)');
      else {
        await sleep(500);
        log(await ask('SET lock_timeout = 20000; SELECT 1 FROM pg_advisory_lock(1)'));
      }`;
    const programs = { app: { run: './app.ts', count: 2 } };
    const after = async (fault: string, settings = {}) => {
      const faults = [{ at: '1s', [fault]: 'app-1' }];
      return (await runClient(text, { schema, settings }, { programs, faults })).said;
    };
    expect(await after('kill')).toEqual(['1']);
    expect(await after('crash')).toEqual(['55P03']);
    expect(await after('crash', { tcp_keepalives_idle: 2 })).toEqual(['1']);
  });

  test('a failover to an asynchronous replica loses confirmed commits', async () => {
    const replica = { run: postgres({ replica_of: 'db', promote_after_ms: 200 }) };
    const programs = { db, replica, app: { run, env: { HOSTS: 'db,replica' } } };
    expect(await found(programs, { crash: ['db'] })).toContain('a commit is lost');
  });

  test('a replica refuses clients, takes over with what it got, and stays primary', async () => {
    const text = `
      const count = (host) =>
        connect({ host }).then((ask) => ask('SELECT count(*) FROM t'), ({ code }) => code);
      await (await connect())('INSERT INTO t VALUES (1)');
      log(await count('replica'));
      await sleep(4000);
      await (await connect({ host: 'replica' }))('INSERT INTO t VALUES (2)');
      await sleep(1200);
      log(await count('replica'));`;
    const programs = { replica: { run: 'postgres', options: { replica_of: 'db' } } };
    const faults = [
      { at: '2s', crash: 'db' },
      { at: '5s', crash: 'replica', for: '100ms' },
    ];
    expect((await runClient(text, { schema }, { programs, faults })).said).toEqual(['57P03', '2']);
  });
});

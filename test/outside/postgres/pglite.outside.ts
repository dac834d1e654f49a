/** PGlite as a node: it answers as Postgres would, or the run is inconclusive. */
import { expect, test } from 'vitest';
import { runClient } from './clients.ts';

const schema = 'CREATE TABLE t (n serial, at timestamptz DEFAULT now(), id uuid DEFAULT uuidv4())';
const options = { engine: 'pglite', schema };

test('a crash keeps what was committed, with its times and random values', async () => {
  const text = `
    const [ask, other] = [await connect(), await connect({ host: 'other' })];
    log(await ask('INSERT INTO t VALUES (1) RETURNING *'));
    await ask('BEGIN; INSERT INTO t SELECT generate_series(2, 5000)');
    await other('CREATE INDEX ON t (n); INSERT INTO t VALUES (7); CHECKPOINT');
    await sleep(2000);
    log(await (await connect())('TABLE t'));
    log(await other('SELECT n FROM t'));`;
  const rest = {
    programs: { other: { run: 'postgres', options } },
    faults: [{ at: '1s', crash: 'db', for: '100ms' }],
  };
  const { said, hash } = await runClient(text, options, rest);
  expect(said[0]).toMatch(/^1,2026-01-01 00:00:00.\d+\+00,[\w-]{36}$/);
  expect(said).toEqual([said[0], said[0], '7']);
  expect((await runClient(text, options, rest)).hash).toBe(hash);
});

test('connections keep their settings, and state is dropped with its connection', async () => {
  const text = `
    const [ask, other] = [await connect({ options: '-c search_path=app' }), await connect()];
    await other('SET lock_timeout = 5000');
    log(await ask('SHOW lock_timeout'), await ask('SHOW search_path'));
    log(await other('SHOW lock_timeout'));
    await ask('CREATE TEMP TABLE own (n int); PREPARE p AS SELECT 1');
    log(await ask('SELECT pg_try_advisory_lock(1)'));
    await ask.client.end();
    log(await other('TABLE own'), await other("SELECT count(*) FROM pg_locks WHERE objid = 1"));
    log(await other('PREPARE p AS SELECT 2; EXECUTE p'));`;
  expect((await runClient(text, options)).said).toEqual(['0 app', '5s', 't', '42P01 0', '2']);
});

test.each([
  ['BEGIN; INSERT INTO t VALUES (1)', 'TABLE t', 'two transactions overlap'],
  ['SELECT pg_advisory_lock(1)', 'SELECT 1', 'one has left state in it'],
  ["SELECT set_config('app.tenant', '7', false)", 'SELECT 1', 'one has left state in it'],
  ['BEGIN; SET search_path = app; ROLLBACK', 'SELECT 1', 'one has left state in it'],
  ['INSERT INTO t DEFAULT VALUES', 'SELECT lastval()', 'connections share one session'],
  ['SELECT pg_sleep(1)', '', 'PGlite has no pg_sleep'],
  ['CREATE EXTENSION citext', '', 'PGlite has no extensions'],
])('%s, then %s on another connection, is inconclusive', async (first, second, why) => {
  const text = `
    const [ask, other] = [await connect(), await connect()];
    await ask(${JSON.stringify(first)});
    await other(${JSON.stringify(second)});`;
  await expect(runClient(text, options)).rejects.toMatchObject({
    name: 'NotSimulatedError',
    message: expect.stringMatching(`${why}.*apt-get install postgresql`) as string,
  });
});

test('two single statements that could race on the real server are inconclusive', async () => {
  const text = `
    const both = [await connect(), await connect()];
    const sql = 'INSERT INTO t SELECT 1 WHERE NOT EXISTS (TABLE t)';
    await Promise.all(both.map((ask) => ask(sql)));`;
  await expect(runClient(text, options)).rejects.toThrow('two transactions overlap');
});

test('an error in the schema is a mistake in the scenario, not a violation', async () => {
  await expect(runClient('', { ...options, schema: 'CREATE TABEL t ()' })).rejects.toMatchObject({
    name: 'ModuleError',
    message: 'db: the schema failed: syntax error at or near "TABEL"',
  });
});

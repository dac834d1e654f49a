/** Postgres features run in virtual time and are deterministic, in two versions of the server. */
import { describe, expect, test } from 'vitest';
import { Findings } from '../../../sim/programs/compose/findings.ts';
import { initScriptOf } from '../../../sim/programs/compose/image/init.ts';
import { closeServers } from '../../../sim/programs/stand-ins/postgres/host/states.ts';
import { hasServer, runClient } from './clients.ts';
import { useMemoryForFiles } from '../in-memory.ts';

useMemoryForFiles();

const newer = process.env['SCHISM_NEWER_POSTGRES'];
if (newer === undefined) {
  console.warn('One version of Postgres only: set SCHISM_NEWER_POSTGRES as .ci/run does');
}

const schema = `
  CREATE TABLE t (id int PRIMARY KEY, n int);
  INSERT INTO t VALUES (1, 0), (2, 0);
  CREATE ROLE tenant LOGIN;
  GRANT SELECT ON t TO tenant;
  ALTER TABLE t ENABLE ROW LEVEL SECURITY;
  CREATE POLICY own ON t USING (id = 2)`;
const versions = [{}, ...(newer === undefined ? [] : [{ bin: newer }])];

describe.skipIf(!hasServer).each(versions)('the real server %o', (version) => {
  const options = { ...version, engine: 'server', schema, databases: ['second'] };
  const said = async (text: string, rest = {}) => {
    const both = 'const [a, b] = [await connect(), await connect()];';
    const told = await runClient(both + text, options, rest);
    expect(told.violation).toBe(null);
    return told.said;
  };

  test('locks make others wait, and a deadlock has a victim after a second', async () => {
    const text = `
      await a('BEGIN; UPDATE t SET n = 1 WHERE id = 1');
      log(await b('BEGIN; SELECT id FROM t FOR UPDATE SKIP LOCKED'));
      const first = timed(a('UPDATE t SET n = 1 WHERE id = 2'));
      await sleep(400);
      log(await b('UPDATE t SET n = 2 WHERE id = 1 RETURNING n'), await first);
      await Promise.all([a('ROLLBACK'), b('ROLLBACK')]);
      await a('BEGIN; LOCK t');
      log(await timed(b('SET lock_timeout = 2000; TABLE t')));
      await a('ROLLBACK; SELECT pg_advisory_lock(7)');
      setTimeout(() => a.client.end(), 3000);
      log(await timed(b('SELECT 1 FROM pg_advisory_lock(7)')));`;
    expect(await said(text)).toEqual(['2', '2 40P01 after 1 s', '55P03 after 2 s', '1 after 3 s']);
  });

  test('two single statements race between snapshot and commit', async () => {
    const text = `
      const claim =
        'UPDATE t SET n = 1 WHERE id = (SELECT min(id) FROM t WHERE n = 0) RETURNING id';
      for (let round = 0; round < 40; round++) {
        await a('UPDATE t SET n = 0');
        log((await Promise.all([a(claim), b(claim)])).sort().join(' '));
      }`;
    expect(new Set(await said(text))).toEqual(new Set(['1 1', '1 2']));
  });

  test('sleeps, timeouts and cancel requests take virtual time', async () => {
    const text = `
      log(await timed(a('SELECT 1 FROM pg_sleep(3600)')));
      log(await a("SELECT date_trunc('minute', now())"));
      log(await timed(a('SET statement_timeout = 2000; SELECT pg_sleep(9)')));
      setTimeout(() => new pg.Client({ host: 'db' }).cancel(a.client, a.client.activeQuery), 1000);
      log(await timed(a('SELECT pg_sleep(9)')));
      setTimeout(b, 1000, 'SELECT pg_terminate_backend($1)', [a.client.processID]);
      log(await timed(a('SELECT pg_sleep(9)')));
      await b('SET idle_in_transaction_session_timeout = 4000; BEGIN');
      log(await timed(new Promise((done) => b.client.once('error', ({ code }) => done(code)))));`;
    expect(await said(text, { duration: '2h' })).toEqual([
      '1 after 3600 s',
      '2026-01-01 01:00:00+00',
      '57014 after 2 s',
      // pg's own `cancel` reads the deprecated `activeQuery`, and warns in plain Node too.
      '(node:1) DeprecationWarning: Client.activeQuery is deprecated and will be removed in pg@9.0',
      '57014 after 1 s',
      '57P01 after 1 s',
      '25P03 after 4 s',
    ]);
  });

  test('notifications, COPY, large values and maintenance work', async () => {
    const text = `
      a.client.on('notification', ({ payload }) => log(payload));
      await a('LISTEN news');
      await b("BEGIN; NOTIFY news, 'undone'; ROLLBACK; NOTIFY news, 'sent'");
      const copy = new pg.Query('COPY t FROM STDIN');
      copy.handleCopyInResponse = (to) => {
        for (let id = 3; id <= 1000; id++) to.sendCopyFromChunk(Buffer.from(id + '\\t1\\n'));
        to.endCopyFrom();
      };
      await new Promise((done) => b.client.query(copy).on('end', done));
      log(await a("SELECT sum(n), lower('É') FROM t"));
      log((await a('SELECT repeat($1, 2)', ['x'.repeat(600_000)])).length);
      const index = 'CREATE INDEX CONCURRENTLY ON t (n)';
      for (const sql of ['VACUUM FULL t', 'ANALYZE', 'CHECKPOINT', index]) {
        log(await a(sql) || 'done');
      }`;
    expect(await said(text)).toEqual(['sent', '998,é', '1200000', 'done', 'done', 'done', 'done']);
  });

  test('databases, roles and servers are separate; other names share the schema', async () => {
    const text = `
      await a('UPDATE t SET n = 5');
      const sum = async (more) => (await connect(more))('SELECT sum(n) FROM t');
      log(await sum({ database: 'any', password: 'x' }), await sum({ user: 'tenant' }));
      log(await sum({ database: 'second' }), await sum({ host: 'other' }));
      await a('CREATE DATABASE third');
      log(await sum({ database: 'third' }), await a('DROP DATABASE third'));
      log(await a('DROP DATABASE third WITH (FORCE)') || 'dropped');`;
    const programs = { other: { run: 'postgres', options } };
    expect(await said(text, { programs })).toEqual(['10 5', '0 0', '42P01 55006', 'dropped']);
  });

  test('the names of a connection are in the catalogs, and its role is a superuser', async () => {
    const text = `
      log(await a('SELECT current_user, datname FROM pg_database WHERE datname = current_catalog'));
      log(await a('CREATE SCHEMA app; SELECT current_schema'));
      log(await a('BEGIN; SET LOCAL ROLE tenant; SELECT id FROM t'), await a('COMMIT; TABLE t'));
      log(await a('ALTER TABLE t DISABLE TRIGGER ALL; CREATE EXTENSION pgstattuple') || 'done');
      const times = [];
      for (let i = 0; i < 3; i++) times.push(await a('SELECT extract(microseconds FROM now())'));
      log(times.some((us) => us % 1000 > 10));`;
    expect(await said(text)).toEqual(['app,app', 'app', '2 1,0 2,0', 'done', 'true']);
  });

  test('a logical replication slot has the changes', async () => {
    const text = `
      const ask = await connect();
      await ask("SELECT pg_create_logical_replication_slot('s', 'test_decoding')");
      await ask('DELETE FROM t WHERE id = 1');
      log(await ask("SELECT data FROM pg_logical_slot_get_changes('s', NULL, NULL)"));`;
    const told = await runClient(text, { ...options, settings: { wal_level: 'logical' } });
    expect(told.said[0]).toContain('table public.t: DELETE: id[integer]:1');
  });

  test('init scripts run as in psql', async () => {
    const script = String.raw`
      CREATE TYPE status AS ENUM ('new'); ALTER TYPE status ADD VALUE 'paid';
      CREATE TABLE t (s status DEFAULT 'paid', note text);
      CREATE FUNCTION one() RETURNS int BEGIN ATOMIC SELECT CASE WHEN true THEN 1 END; END;
      \getenv note NOTE
      INSERT INTO t (note) VALUES (:'note'), (':note'::text);
      CREATE USER boss SUPERUSER;
      ALTER DATABASE :"DBNAME" SET work_mem = '5MB';
      SELECT 'CREATE DATABASE tests' \gexec
      SELECT count(*) = 2 AS two FROM t \gset
      \if :two
        \c tests boss
      \else
        DROP TABLE t;
      \endif
      CREATE TABLE t (a int, b text);
      COPY t FROM stdin (FORMAT csv);\n1,"x;"\n\.\n`.replaceAll('\\n', '\n');
    const init = [
      initScriptOf({ file: 'init.sql', text: script }, { NOTE: "it's" }, new Findings()),
    ];
    const text = `
      const ask = async (database, sql) =>
        log(await (await connect({ user: 'shop', database }))(sql));
      await ask('shop', "SELECT *, one(), current_setting('work_mem') FROM t");
      await ask('tests', "SELECT t.*, tableowner FROM t, pg_tables WHERE tablename = 't'");
      await ask('postgres', 'TABLE t');`;
    const told = await runClient(text, { ...version, user: 'shop', database: 'shop', init });
    expect(told.said).toEqual(["paid,it's,1,5MB paid,:note,1,5MB", '1,x;,boss', '42P01']);
  });

  test('a busy run is the same on a new server, and another seed gives other values', async () => {
    const text = `
      const ask = await connect();
      await ask('CREATE EXTENSION "uuid-ossp"; CREATE EXTENSION pgcrypto');
      log(await ask(\`SELECT random(), gen_random_uuid(), uuid_generate_v1(), uuid_generate_v4(),
        gen_random_bytes(4), clock_timestamp(), txid_current(), pg_current_wal_lsn()\`));
      await Promise.all([1, 2, 1, 2, 1, 2].map(async (id) => {
        for (let round = 0; round < 5; round++) {
          const own = await connect().catch(() => sleep(300));
          if (!own) continue;
          await own('BEGIN ISOLATION LEVEL SERIALIZABLE');
          const sql = 'UPDATE t SET n = n + 1 WHERE id = $1 RETURNING n, ctid, xmin';
          for (const one of [id, 3 - id]) log(await own(sql, [one]));
          await own('COMMIT');
          log(await own('SELECT pid, state, backend_start FROM pg_stat_activity'));
          await own.client.end();
        }
      }));`;
    const rest = { faults: [{ at: '2s', kill: 'db', for: '100ms' }] };
    const first = await runClient(text, options, rest);
    expect(first.said).toEqual(expect.arrayContaining(['40P01', '40001']));
    const other = await runClient(text, options, rest, '2');
    const [mine = [], theirs = []] = [first, other].map((one) => one.said[0]?.split(','));
    expect(mine.slice(0, 5).filter((value, i) => value === theirs[i])).toEqual([]);
    closeServers();
    expect(await runClient(text, options, rest, '2')).toEqual(other);
    expect(await runClient(text, options, rest)).toEqual(first);
  });
});

/** The stand-in for Postgres as a node: what it has confirmed stays, and servers do not mix. */
import { createRequire } from 'node:module';
import { expect, test } from 'vitest';
import { runPrograms } from '../../programs/run-programs.ts';

const schema = 'CREATE TABLE t (n int, at timestamptz DEFAULT now(), id uuid DEFAULT uuidv4())';
const prelude = `
  import pg from ${JSON.stringify(createRequire(import.meta.url).resolve('pg'))};
  import { setTimeout as sleep } from 'node:timers/promises';
  async function connect(host = 'db-1') {
    const client = new pg.Client({ host, user: 'app' });
    await client.on('error', ({ code }) => console.log(code)).connect();
    return async (sql) => JSON.stringify((await client.query(sql)).rows);
  }`;

function run(text: string, faults: readonly object[] = [], options = { schema }) {
  const programs = {
    db: { run: 'postgres', count: 2, options: { ...options, engine: 'pglite' } },
    app: { run: './app.ts' },
  };
  return runPrograms({ app: prelude + text }, { programs, faults });
}

test('a crash keeps what was committed, with its times and chance, and nothing else', async () => {
  const text = `
    const [ask, other] = [await connect(), await connect('db-2')];
    console.log(await ask('INSERT INTO t VALUES (1) RETURNING *'));
    await ask('BEGIN; INSERT INTO t SELECT generate_series(2, 5000)');
    await other('CREATE INDEX ON t (n); INSERT INTO t VALUES (7); CHECKPOINT');
    await sleep(2000);
    console.log(await (await connect())('TABLE t'));
    console.log(await other('SELECT n FROM t'));`;
  const faults = [{ at: '1s', crash: 'db-1', for: '100ms' }];
  const { said, hash } = await run(text, faults);
  expect(said[0]).toMatch(/^app: \[\{"n":1,"at":"2026-01-01T00:00:00.\d+Z","id":"[\w-]{36}"\}\]$/);
  expect(said).toEqual([said[0], said[0], 'app: [{"n":7}]']);
  expect((await run(text, faults)).hash).toBe(hash);
});

test('a transaction that keeps others waiting is ended, and the server says why', async () => {
  const { said } = await run(`
    const [ask, other] = [await connect(), await connect()];
    await ask('BEGIN; INSERT INTO t VALUES (1)');
    console.log(await other('TABLE t'), await other('SELECT 1 AS n FROM pg_sleep(0.01)'));`);
  expect(said[0]).toContain('locks and isolation between them are not tested');
  expect(said).toContain('app: 25P03');
  expect(said.at(-1)).toBe('app: [] [{"n":1}]');
});

test('a schema that fails is told in the words of Postgres', async () => {
  const { violation } = await run('', [], { schema: 'CREATE TABEL t ()' });
  expect(violation).toBe('db-1 was misused: the schema fails: syntax error at or near "TABEL"');
});

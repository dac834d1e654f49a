/** PGlite and the real Postgres give the same results for the same queries from `pg`. */
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { Pool, type PoolClient, type QueryConfig } from 'pg';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { start } from '../../../sim/programs/stand-ins/postgres/pglite/start.ts';
import { temporaryFolder } from '../../cli/harness.ts';
import { isInstalled, startRealPostgres } from './real-postgres.ts';

if (!isInstalled) console.warn('No Postgres here: apt-get install postgresql. Not compared.');

const directory = temporaryFolder();

const questions: readonly (string | QueryConfig)[] = [
  'CREATE TABLE accounts (id serial PRIMARY KEY, name text UNIQUE, cents int CHECK (cents >= 0))',
  "INSERT INTO accounts (name, cents) VALUES ('ann', 100), ('bob', 50) RETURNING *",
  { text: 'SELECT * FROM accounts WHERE cents > $1 ORDER BY id', values: [60] },
  { name: 'by-name', text: 'SELECT cents FROM accounts WHERE name = $1', values: ['bob'] },
  { name: 'by-name', text: 'SELECT cents FROM accounts WHERE name = $1', values: ['ann'] },
  "INSERT INTO accounts (name) VALUES ('ann')",
  "INSERT INTO accounts (name, cents) VALUES ('ann', 7) ON CONFLICT (name) DO UPDATE SET cents = 7",
  'UPDATE accounts SET cents = -1',
  'SELECT * FROM missing',
  'SELEC 1',
  'SELECT 1/0',
  'SELECT 1 AS a; SELECT 2 AS b',
  '',
  'BEGIN',
  'DELETE FROM accounts',
  'SELECT nonsense',
  'SELECT 1',
  'COMMIT',
  'SELECT count(*) FROM accounts',
  'BEGIN ISOLATION LEVEL SERIALIZABLE',
  'SAVEPOINT here',
  'SELECT id FROM accounts ORDER BY id FOR UPDATE SKIP LOCKED LIMIT 1',
  'ROLLBACK TO here',
  'COMMIT',
  "SELECT '{1,2}'::int[] AS list, '{\"a\": [1]}'::jsonb AS doc",
  "SELECT 'ü'::bytea AS raw, 1.50::numeric AS n",
  "SELECT timestamptz '2020-02-03 04:05:06+02' AS at, interval '1 day' AS span, null AS none",
  'WITH RECURSIVE t(n) AS (VALUES (1) UNION ALL SELECT n + 1 FROM t WHERE n < 5) TABLE t',
  'SELECT name, rank() OVER (ORDER BY cents DESC) FROM accounts ORDER BY name',
  "SET application_name = 'test'",
  'SHOW application_name',
  'DROP TABLE accounts',
];

/** Rows and columns, or the error's code and text. */
async function answerTo(client: PoolClient, question: string | QueryConfig): Promise<unknown> {
  try {
    const results = [await client.query(question)].flat();
    return results.map(({ command, rowCount, rows, fields }) => [
      [command, rowCount, rows],
      fields.map(({ name, dataTypeID }) => [name, dataTypeID]),
    ]);
  } catch (error) {
    const { code, message, constraint } = error as Error & { code?: string; constraint?: string };
    return [code, message, constraint];
  }
}

describe('the stand-in for Postgres', () => {
  const stopping: (() => unknown)[] = [];
  const poolOf = (port: number) => {
    const pool = new Pool({ port, host: '127.0.0.1', user: 'postgres', max: 4 });
    // `end` does not wait for its connections, which may still get an error when the server stops.
    stopping.unshift(() => pool.on('error', () => {}).end());
    return pool;
  };
  let ours: Pool;

  beforeAll(async () => {
    const standIn = await start({ port: 0, directory, schema: '' });
    if (!standIn.listening) await once(standIn, 'listening');
    stopping.push(() => standIn.close());
    ours = poolOf((standIn.address() as AddressInfo).port);
  });
  afterAll(async () => {
    for (const stop of stopping) await stop();
  });

  test.skipIf(!isInstalled)('answers as the real one does', async () => {
    const server = await startRealPostgres();
    stopping.push(server.stop);
    const clients = [await ours.connect(), await poolOf(server.port).connect()] as const;
    for (const question of questions) {
      const [one, other] = [
        await answerTo(clients[0], question),
        await answerTo(clients[1], question),
      ];
      expect(one, JSON.stringify(question)).toEqual(other);
    }
    for (const client of clients) client.release();
  });

  test('rolls back the transaction of a closed connection, and serves the others', async () => {
    await ours.query('CREATE TABLE draft AS SELECT 1 AS n');
    const client = await ours.connect();
    await client.query('BEGIN');
    await client.query('DELETE FROM draft');
    client.release(new Error('gone'));
    await once(client, 'end');
    expect((await ours.query('SELECT n FROM draft')).rows).toEqual([{ n: 1 }]);
  });
});

/** What a report says is held in a real Postgres. Each fixed program shows nothing. */
import { createRequire } from 'node:module';
import { describe, expect, test } from 'vitest';
import { temporaryFolder } from '../../cli/harness.ts';
import { heldIn } from '../../programs/held-lines.ts';
import { hasServer } from './server.ts';
import { useMemoryForFiles } from '../in-memory.ts';

useMemoryForFiles();

const { resolve } = createRequire(import.meta.url);
const inFolder = heldIn(
  temporaryFolder(),
  `import pg from ${JSON.stringify(resolve('pg'))}; ` +
    `const poolOf = (rest) => new pg.Pool({ host: 'db', user: 'app', max: 2, ...rest });`,
);
const schema = 'CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 0)';
const held = (programs: Record<string, string>, rest?: object) =>
  inFolder({ db: { run: 'postgres', options: { engine: 'server', schema } }, ...programs }, rest);

describe.skipIf(!hasServer)('what is held', () => {
  const forgets = (end: string, options = '') => `const pool = poolOf({ ${options} });
    const client = await pool.connect();
    await client.query('BEGIN'); ${end}
    client.release();
    await pool.query('INSERT INTO t VALUES (2, 0)');`;

  test('a transaction that goes back to the pool, also after the pool has closed it', async () => {
    expect(await held({ a: forgets('') })).toEqual([
      'a has an open transaction, begun at T (a:3), with 1 uncommitted write; ' +
        'the connection went back to its pool with it at T (a:4)',
    ]);
    expect(await held({ a: forgets('', 'idleTimeoutMillis: 500') })).toEqual([
      'a never committed the transaction that it began at T (a:3): ' +
        '1 write was rolled back when the connection ended; ' +
        'the connection went back to its pool with it at T (a:4)',
    ]);
    expect(await held({ a: forgets(`await client.query('COMMIT');`) })).toEqual([]);
  });

  test('a failed transaction', async () => {
    const fails = `await client.query('SELECT 1/0').catch(() => {});`;
    const a = forgets(fails).replace(/await pool.query.*/, '');
    expect(await held({ a })).toEqual([expect.stringContaining('has failed and was not rolled')]);
  });

  const updates = (start: number, end: string) => `await sleep(${start});
    const db = new pg.Client({ host: 'db', user: 'app' }); await db.connect();
    await db.query('BEGIN');
    await db.query('UPDATE t SET n = 1'); ${end}`;
  const commit = `await sleep(300); await db.query('COMMIT');`;

  test('who holds a lock and who waits; an earlier holder is not named', async () => {
    const [a, c] = [updates(0, commit), updates(200, commit)];
    expect(await held({ a, b: updates(100, ''), c })).toEqual([
      'b has an open transaction, begun at T (b:3), with 1 uncommitted write',
      'c has an open transaction, begun at T (c:3)',
      'c has waited for a lock behind b since T: UPDATE t SET n = 1 (c:4)',
    ]);
    expect(await held({ a, b: updates(100, commit), c })).toEqual([]);
  });

  test('the transaction of a machine that lost power, but not of a killed process', async () => {
    const programs = { a: updates(0, ''), b: updates(600, commit) };
    const lines = await held(programs, { faults: [{ at: '500ms', crash: 'a' }] });
    expect(lines[0]).toMatch(/^a has an open .*; db does not know that the connection ended at T$/);
    expect(await held(programs, { faults: [{ at: '500ms', kill: 'a' }] })).toEqual([]);
  });

  test('an advisory lock that is unlocked on another connection', async () => {
    const a = (on: string) => `const pool = poolOf(); const db = await pool.connect();
      await db.query('SELECT pg_advisory_lock($1)', [7]);
      await ${on}.query('SELECT pg_advisory_unlock($1)', [7]); db.release();`;
    expect(await held({ a: a('pool') })).toEqual([
      'a#1 has held an advisory lock since T: SELECT pg_advisory_lock($1) [7] (a:2)',
    ]);
    expect(await held({ a: a('db') })).toEqual([]);
  });

  test('connections that are not given back; idle and listening ones are no leak', async () => {
    const a = (end: string) => `const pool = poolOf();
      await (await poolOf().connect()).query('LISTEN news');
      for (let i = 0; i < 3; i++) {
        const db = await pool.connect();
        await db.query('SELECT 1'); ${end}
      }`;
    expect(await held({ a: a('') })).toEqual([
      'a took a#2 from its pool at T (a:4), last used it at T, ' +
        'and has not given it back (and 1 similar)',
      '1 call of a waits for a pool with 2 connections taken, since T (a:4)',
    ]);
    expect(await held({ a: a('db.release();') })).toEqual([]);
  });

  const connect = `const db = new pg.Client({ host: 'db' }); await db.connect(); return db;`;
  const rest = 'destroy: (db) => db.end(), validate: () => true, min: 0, max: 1';
  const factory = `{ create: async () => { ${connect} }, ${rest} }`;
  test.each([
    ['tarn', `new pools.Pool(${factory})`, '.promise'],
    ['sequelize-pool', `new pools.Pool(${factory})`, ''],
    ['generic-pool', `pools.createPool(${factory})`, ''],
  ])('the pool of %s', async (name, make, promise) => {
    const a = (end: string) => `import pools from ${JSON.stringify(resolve(name))};
      const pool = ${make};
      const db = await pool.acquire()${promise}; ${end}`;
    expect(await held({ a: a('') })).toEqual([
      'a took a connection to db from its pool at T (a:3), never used it, ' +
        'and has not given it back',
    ]);
    expect(await held({ a: a('pool.release(db);') })).toEqual([]);
  });

  test('an idle connection that breaks names the pool without a listener', async () => {
    const a = `
      const pool = poolOf();
      await pool.query('SET idle_session_timeout = 100');`;
    expect(await held({ a })).toEqual([
      'a had no listener for the "error" event of the BoundPool made at a:1',
    ]);
  });
});

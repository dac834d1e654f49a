/** `setup`, a folder as `schema`, and `finally` on both engines behind `postgres()`. */
import { mkdirSync, symlinkSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { describe, expect, test } from 'vitest';
import { simulate } from '../../sim/index.ts';
import { setups } from '../../sim/programs/stand-ins/postgres/host/after-setup.ts';
import { findInstallation } from '../../sim/programs/stand-ins/postgres/host/installation.ts';
import { postgres } from '../../sim/programs/stand-ins/index.ts';
import { failureOf, project } from '../simulate/phases/project.ts';

const file = project();
const folder = dirname(file('package.json', '{ "type": "module" }'));
symlinkSync(resolve('node_modules'), `${folder}/node_modules`);
const installation = findInstallation(undefined);
if (typeof installation === 'string') console.warn(`Skipped for the real server: ${installation}`);
const engines =
  typeof installation === 'string' ? (['pglite'] as const) : (['pglite', 'server'] as const);

const migrate = file(
  'migrate.js',
  `import pg from 'pg';
  const db = new pg.Client(process.env.DB);
  await db.connect();
  for (let i = 0; i < 20; i++) await db.query('create table t' + i + ' (id serial primary key)');
  await db.query('create table users (email text, id uuid default gen_random_uuid(), ' +
    'at timestamptz default now())');
  await db.query("insert into users (email) values ('admin')");
  await db.end();`,
);
const api = {
  run: file(
    'api.js',
    `import { createServer } from 'node:http';
    import pg from 'pg';
    const pool = new pg.Pool({ connectionString: process.env.DB, max: 1 }).on('error', () => {});
    const add = 'insert into users (email) values ($1)';
    createServer(({ url }, response) =>
      pool.query(add, [url]).catch(() => (response.statusCode = 503)).then(() => response.end()),
    ).listen(80);`,
  ),
  env: { DB: 'postgres://app@db/app' },
};
const client = file(
  'client.js',
  `export default async ({ note }) => {
    const email = '/' + Date.now();
    if ((await fetch('http://api' + email)).ok) note('added', email);
  };`,
);
const few = { seed: 1, runs: 6, time: '30m', duration: '3s', client, clients: 1 } as const;

describe.each(engines)('%s', (engine) => {
  test('every run starts from the rows of the setup, which survive crashes', async () => {
    const earlier = new Set(setups.values());
    const admins = new Set<string>();
    const { covered } = await simulate({
      ...few,
      programs: { db: { run: postgres({ engine }) }, api },
      setup: migrate,
      faults: { crash: ['db'] },
      async finally({ db, noted }) {
        const [admin, ...others] = await db.query<{ email: string }>(
          'select * from users order by at',
        );
        expect(admin?.email).toBe('admin');
        admins.add(JSON.stringify(admin));
        expect(others.map(({ email }) => email)).toEqual(expect.arrayContaining(noted('added')));
        expect(others.length).toBeLessThanOrEqual(7);
      },
    });
    expect(covered).toMatchObject({ runs: 6, faults: { crash: expect.any(Number) as number } });
    expect(admins.size).toBe(1);
    const own = [...setups.values()].filter((one) => !earlier.has(one));
    if (engine === 'server') expect(own.some(({ replay }) => replay)).toBe(true);
  });

  test('a folder of migrations is applied in order, without the ways back', async () => {
    mkdirSync(`${folder}/sql/10_rename`, { recursive: true });
    file(
      'sql/2_users.sql',
      '\ufeffcreate table users (mail text);\r\n-- migrate:down\r\ndrop table users;',
    );
    file('sql/10_rename/up.sql', 'alter table users rename mail to email -- no semicolon');
    file('sql/10_rename/down.sql', 'drop table users;');
    await simulate({
      ...few,
      runs: 2,
      programs: { db: { run: postgres({ engine, schema: `${folder}/sql` }) }, api },
      faults: [],
      async finally({ db, noted }) {
        const sql = 'select count(*)::int as n, count(*) as big from users where email = any($1)';
        const { length } = noted('added');
        expect(await db.query(sql, [noted('added')])).toEqual([{ n: length, big: String(length) }]);
      },
    });
  });

  test('wrong SQL in finally is a mistake of the test, and no violation', async () => {
    const programs = { db: { run: postgres({ engine }) }, api };
    const options = { ...few, programs, setup: migrate, faults: [] };
    expect(
      await failureOf(simulate({ ...options, finally: ({ db }) => db.query('table usres') })),
    ).toContain('the test: finally failed: relation "usres" does not exist, in: table usres');
  });
});

/** The installed MariaDB and MongoDB: their options, `finally`, snapshots, and the gallery. */
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { relative } from 'node:path';
import { describe, expect, test } from 'vitest';
import { simulate } from '../../../sim/index.ts';
import { installedCommand } from '../../../sim/programs/linux/index.ts';
import { mongodb, mysql } from '../../../sim/programs/stand-ins/index.ts';
import { cli, temporaryFolder } from '../../cli/harness.ts';
import { isSoak } from '../../helpers/amount.ts';

function lacks(server: string): boolean {
  const isLinux = process.platform === 'linux' && process.arch === 'x64';
  const isThere = isLinux && ['cc', server].every((name) => installedCommand(name, '.'));
  if (!isThere) console.warn(`the tests of ${server} are skipped: .ci/run installs it`);
  return !isThere;
}

const folder = temporaryFolder();
const fileOf = (name: string) => `scenarios/servers/${name}.yaml`;
const search = (name: string, runs: number) =>
  cli(['search', fileOf(name), '--seed', '1', '--runs', String(runs), '-o', `${folder}/`]);
const inNewProcess = (...args: string[]) =>
  String(spawnSync('node', ['scripts/sim.mjs', ...args]).stdout);
const calm = { faults: [], duration: '1s', quiet: '1s', seed: 1, time: '400s' } as const;

function gallery(wrong: string, right: string, shown: string): void {
  test.runIf(isSoak)(`a search of ${wrong} finds a lost write`, async () => {
    const { code, out } = await search(wrong, 200);
    expect([code, out]).toEqual([1, expect.stringContaining('is confirmed twice')]);
    expect(out).toContain(shown);
    // The shrunk run has continued from a snapshot. The first run of this replay boots.
    const replay = ['replay', `${folder}/${wrong}-1.msgpack`];
    expect(inNewProcess(...replay)).toContain('the same run');
  });

  test.runIf(isSoak)(`${right} passes`, async () => {
    expect((await search(right, 100)).code).toBe(0);
  });
}

describe.skipIf(lacks('mariadbd'))('MariaDB', () => {
  gallery('mariadb', 'mariadb-snapshot', 'SELECT last FROM counter: {"last":0}');

  test('a commit survives a power cut', async () => {
    const clients = relative(folder, 'scenarios/servers/clients');
    const scenario = readFileSync(fileOf('mariadb-snapshot'), 'utf8')
      .replaceAll('./clients', clients)
      .replace(/^faults: .*/m, 'faults: [{ at: 600ms, crash: db, for: 1ms }]');
    writeFileSync(`${folder}/cut.yaml`, scenario);
    const { code, out, err } = await cli(['run', `${folder}/cut.yaml`, '--seed=1', '--no-trace']);
    expect([code, out + err]).toEqual([0, expect.stringMatching(/1 crash[^]*201 ×/)]);
  });

  test('a replica has the schema, and what the setup and a run have written', async () => {
    const schema = `CREATE TABLE t (n INT, word TEXT) COLLATE utf8mb4_0900_ai_ci;
      DELIMITER //
      CREATE PROCEDURE put(n INT) BEGIN INSERT INTO t VALUES (n, 'ä''?'); END//`;
    const run = mysql({ user: 'u', password: "it's", database: 'shop', schema });
    const read: unknown[] = [];
    await simulate({
      programs: { db: { run, count: 2 }, app: { run: './mysql-writer.ts', ready: { port: 80 } } },
      setup: 'node mysql-writer.ts setup',
      async finally({ 'db-1': primary, 'db-2': replica }) {
        expect(await primary?.query('SELECT @@sync_binlog AS n')).toEqual([{ n: 1 }]);
        read.push(await replica?.query('SELECT * FROM t WHERE word = ? ORDER BY n', ["ä'?"]));
      },
      ...calm,
      runs: 2,
    });
    const rows = [1, 2].map((n) => ({ n, word: "ä'?" }));
    expect(read).toEqual([rows, rows]);
  });

  test('a mistake in the schema is reported, and no program runs without its table', async () => {
    const programs = { db: { run: mysql({ schema: 'CREATE TABEL t (n INT);' }) } };
    await expect(simulate({ programs, ...calm, runs: 1 })).rejects.toThrow(/ERROR 1064[^]*TABEL/);
  });
});

describe.skipIf(lacks('mongod'))('MongoDB', () => {
  gallery('mongodb', 'mongodb-majority', 'findAndModify counters');

  test('a user logs in, and finally reads what a transaction has written', async () => {
    const run = mongodb({ replica_set: 'one', users: [{ user: 'u', password: 'p' }] });
    const read: unknown[] = [];
    await simulate({
      programs: { db: { run }, app: { run: './mongodb-writer.ts', ready: { port: 80 } } },
      finally: async ({ db }) => void read.push(await db.find('t', { _id: 1 })),
      ...calm,
      runs: 1,
    });
    expect(read).toEqual([[{ _id: 1, word: 'ä' }]]);
  });
});

/** What reports and the viewer say about SQL statements on a real server. */
import { readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, test } from 'vitest';
import { cli, temporaryFolder } from '../../cli/harness.ts';
import { chromiumPath, launch, missing, openPage } from '../../viewer/browser.ts';
import { briefSearch } from '../brief-search.ts';
import { hasServer } from './server.ts';

const folder = temporaryFolder();
const resolve = createRequire(import.meta.url).resolve;
const schema = 'CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 0), (2, 0)';
/** One line, so that the line numbers of a program are those of its text. */
const PRELUDE = [
  `import pg from ${JSON.stringify(resolve('pg'))};`,
  `import { observe } from 'schism/observe';`,
  `import { setTimeout as sleep } from 'node:timers/promises';`,
  `const pool = new pg.Pool({ host: 'db', user: 'app', max: 2 }).on('error', () => {});`,
  `const connect = async () => (await pool.connect()).on('error', () => {});`,
].join(' ');
writeFileSync(
  join(folder, 'rules.mjs'),
  'export const always = { ok: (all) => !Object.values(all).flat().some((p) => p.bad) };',
);

let runs = 0;
/** The story's lines without their times, and with one space before a place. */
async function story(programs: Record<string, string>, rest: object = {}, engine = 'server') {
  const id = ++runs;
  const named = Object.entries(programs).map(([name, text]) => {
    writeFileSync(join(folder, `${name}${id}.mjs`), `${PRELUDE}${text}`);
    return [name, { run: `./${name}${id}.mjs` }] as const;
  });
  const scenario = {
    name: 'statements',
    programs: {
      db: { run: 'postgres', options: { engine, schema } },
      ...Object.fromEntries(named),
    },
    always: './rules.mjs',
    network_assumptions: { latency_ms: 20 },
    duration: '20s',
    seed: 1,
    ...rest,
  };
  const file = join(folder, `${id}.yaml`);
  writeFileSync(file, JSON.stringify(scenario));
  const { out, err } = await cli([file, '-o', join(folder, `${id}.msgpack`)]);
  const lines = (out.split('\n\n').find((block) => /^ +\d+ ms {2}/.test(block)) ?? err)
    .split('\n')
    .map((line) => line.replace(/^ *(?:\d+ ms)? +/, '').replace(/ +\S*?(\w)\d+\.mjs:/, ' $1:'));
  return { lines, out, page: join(folder, `${id}.html`) };
}

const line = (pattern: RegExp): unknown => expect.stringMatching(pattern);
const sale = (startMs: number, holdMs: number) => `
  const db = await connect(); await sleep(${startMs});
  await db.query('BEGIN');
  const { rows } = await db.query('SELECT n FROM t WHERE id = 1');
  await db.query('UPDATE t SET n = $1 WHERE id = 1', [rows[0].n + 1]); await sleep(${holdMs});
  await db.query('COMMIT');`;
const lostUpdate = { a: sale(0, 500), b: `${sale(200, 0)} observe({ bad: true });` };

describe.skipIf(!hasServer)('a story of SQL', () => {
  test('a lost update: order, parameters, rows, the lock, the lines and the engine', async () => {
    const { lines, out } = await story(lostUpdate);
    expect(lines).toEqual([
      'db, a and b start',
      'a → db BEGIN a:3',
      'a → db SELECT n FROM t WHERE id = 1: 1 row (0) a:4',
      'a → db UPDATE t SET n = $1 WHERE id = 1 [1]: UPDATE 1 a:5',
      'b → db BEGIN b:3',
      line(/^b → db SELECT n FROM t WHERE id = 1: 1 row \(0\) +← does not see the UPDATE .* b:4$/),
      'b → db UPDATE t SET n = $1 WHERE id = 1 [1]: waits for a lock held by a b:5',
      'a → db COMMIT a:6',
      line(/^b has waited for \d+ ms: UPDATE 1$/),
      'b → db COMMIT b:6',
      '▶ b state: bad = true',
      line(/^Final state/),
      line(/^db is Postgres \d+\.\d+$/),
    ]);
    expect(out).not.toMatch(/Why|engine|may be wrong/);
  });

  test('the search of the shipped scenario tells its lost update in a dozen lines', async () => {
    const file = 'scenarios/programs/lost-update.yaml';
    const out = await briefSearch(file, 1, folder);
    expect(out).toContain('✗ always/no-ticket-is-sold-twice');
    const [before = ''] = out.slice(out.indexOf(' ms ')).split('Final state');
    expect(before.match(/ ms {2}/g)?.length, out).toBeLessThanOrEqual(14);
    expect(before.match(/SELECT sold FROM tickets: 1 row \(0\) .*worker\.ts:14/g)).toHaveLength(2);
  });

  test('with PGlite, statements have their lines too, and the story names it', async () => {
    const { lines } = await story({ a: sale(3000, 0) }, {}, 'pglite');
    expect(lines).toContain('a → db SELECT n FROM t WHERE id = 1: 1 row (0) a:4');
    expect(lines).toContainEqual(line(/^db is PGlite \d/));
  });

  test('a deadlock between two connections of one program, through a helper', async () => {
    const { lines } = await story({
      a: `
      const [one, two] = [await connect(), await connect()];
      const run = (db, sql) => db.query(sql);
      await run(one, 'BEGIN; UPDATE t SET n = 1 WHERE id = 1');
      await run(two, 'BEGIN; UPDATE t SET n = 2 WHERE id = 2');
      run(one, 'DELETE FROM t WHERE id = 2').catch(() => observe({ bad: true })); await sleep(100);
      await run(two, 'DELETE FROM t WHERE id = 1');`,
    });
    const open = '← no COMMIT or ROLLBACK follows';
    expect(lines.slice(1, 6)).toEqual([
      `a#1 → db BEGIN; UPDATE t SET n = 1 WHERE id = 1: BEGIN, UPDATE 1  ${open} a:4`,
      `a#2 → db BEGIN; UPDATE t SET n = 2 WHERE id = 2: BEGIN, UPDATE 1  ${open} a:5`,
      'a#1 → db DELETE FROM t WHERE id = 2: waits for a lock held by a#2 a:6',
      'a#2 → db DELETE FROM t WHERE id = 1: waits for a lock held by a#1 a:7',
      line(/^a#1 has waited for 100\d ms: ERROR 40P01 deadlock detected$/),
    ]);
  });

  test('statements that wait in a pool keep the lines that issued them', async () => {
    const queries = [2, 3, 4, 5, 6].map((n) => `pool.query('SELECT ${n}'),`);
    const { lines } = await story({ a: `await Promise.all([\n${queries.join('\n')}]);` });
    const places = lines.flatMap((one) => /SELECT (\d).* a:(\d)$/.exec(one)?.slice(1).join() ?? []);
    expect(places.toSorted()).toEqual(['2,2', '3,3', '4,4', '5,5', '6,6']);
  });

  test('a commit whose reply is lost, by a program that is then killed', async () => {
    const a = `
      const db = await connect(); await db.query('BEGIN; DELETE FROM t');
      await sleep(1000 - performance.now()); await db.query('COMMIT');`;
    const { lines } = await story({ a }, { faults: [{ at: '1035ms', kill: 'a' }] });
    expect(lines).toContainEqual(line(/COMMIT: .*db handled it, but the reply was not .* a:3$/));
  });

  test('a lock that is never released, a notification, and an error of no statement', async () => {
    const { lines } = await story({
      a: `const db = await connect(); await db.query('BEGIN; LOCK t');`,
      b: `const db = await connect(); await sleep(200); await db.query('TABLE t');`,
      c: `const db = await connect(); await db.query("LISTEN news; NOTIFY news, 'hello'");
          await db.query('SET idle_session_timeout = 100');`,
    });
    expect(lines).toContainEqual(
      line(/^b → db TABLE t: waits for a lock held by a; no reply in \d+ ms/),
    );
    expect(lines).toContain('db → c notification news hello');
    expect(lines).toContainEqual(line(/^db → c ERROR 57P05 terminating connection/));
  });

  test('a long run has the two transactions that overlap, whole', async () => {
    const calm = `for (let i = 0; i < 30; i++) await db.query('SELECT $1::int', [i]);`;
    const { lines } = await story({
      a: `await pool.query('DELETE FROM t WHERE n < 0'); ${sale(0, 500)}`,
      b: `${sale(300, 0)} ${calm} observe({ bad: true });`,
    });
    for (const name of 'ab') {
      const own = lines.flatMap((one) => new RegExp(`^${name} → db (\\w+)`).exec(one)?.[1] ?? []);
      expect(own.join()).toContain('BEGIN,SELECT,UPDATE,COMMIT');
    }
    expect(lines.length).toBeLessThan(22);
  });

  if (chromiumPath === null) console.log(missing);
  test.skipIf(chromiumPath === null)('the viewer has a lane for each connection', async () => {
    const markup = `await db.query("SELECT '<img src=x>'"); observe({ bad: true });`;
    const { page: path } = await story({ a: lostUpdate.a, b: `${sale(200, 0)} ${markup}` });
    const browser = await launch();
    try {
      const { page, complaints } = await openPage(browser, pathToFileURL(path).href);
      await page.waitForSelector('.sql small');
      expect(await page.locator('.sql th').allTextContents()).toEqual(['time', 'a → db', 'b → db']);
      const lane = (n: number) => page.locator(`.sql td:nth-child(${n + 1})`).allTextContents();
      expect((await lane(1)).map((text) => text.slice(0, 3)).join()).toBe('BEG,SEL,UPD,,,,COM,,,');
      expect((await lane(2)).slice(5)).toEqual([
        line(/^UPDATE .* \[1\] waits for a lock held by a b\d+\.mjs:5$/),
        '',
        'ends → UPDATE 1',
        line(/^COMMIT b/),
        line(/^SELECT '<img src=x>' → 1 row \(<img src=x>\)/),
      ]);
      expect(await page.locator('.sql td.busy:nth-child(2)').count()).toBe(7);
      await page.click('.sql button:has-text("COMMIT")');
      expect(await page.textContent('#spoken')).toContain('COMMIT');
      await page.evaluate(readFileSync(resolve('axe-core/axe.min.js'), 'utf8'));
      expect(await page.evaluate(`axe.run('.sql').then((all) => all.violations)`)).toEqual([]);
      expect(complaints).toEqual([]);
    } finally {
      await browser.close();
    }
  });
});

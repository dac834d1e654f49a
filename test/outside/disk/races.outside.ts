/** Wrong programs that only a harsh disk or slow threads expose, and their fixed forms. */
import { writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { simulate, type SimulateOptions } from '../../../sim/index.ts';
import { searchPair } from '../../bench/bugs/measure.ts';
import { testOf, type Pair } from '../../bench/bugs/pair.ts';
import { pairs } from '../../bench/bugs/pairs.ts';
import { temporaryFolder } from '../../cli/harness.ts';
import { runPrograms } from '../../programs/run-programs.ts';
import { firstFailure } from '../first-failure.ts';

const folder = temporaryFolder();
const bounds = { seed: 1, runs: 40, time: '30m' };
let files = 0;

/** The report; null: the program passes. */
async function report(text: string, more: Partial<SimulateOptions>): Promise<string | null> {
  const run = `${folder}/${++files}.mjs`;
  writeFileSync(run, `import fs from 'node:fs';\n${text}`);
  const before = process.cwd();
  // A failure is saved below the working directory.
  process.chdir(folder);
  try {
    await simulate({ ...bounds, programs: { app: { run } }, duration: '1s', ...more });
    return null;
  } catch (error) {
    return (error as Error).message;
  } finally {
    process.chdir(before);
  }
}

const needs = (text: string | null) => text?.match(/Needs .*/g);

test.each([
  ['scrypt', "promisify(crypto.scrypt)('a', 'b', 8, { N: 2 })"],
  ['crypto.subtle.digest', "crypto.subtle.digest('SHA-256', Buffer.from('a'))"],
  ['zlib', "promisify(zlib.gzip)('a')"],
  ['DNS', "dns.promises.lookup('app')"],
  ['stat', "fs.promises.stat('.')"],
])('a check before %s and an act after it race with a timer', async (name, work) => {
  const signUp = (reserve: string) => `
    import crypto from 'node:crypto';
    import dns from 'node:dns';
    import { promisify } from 'node:util';
    import zlib from 'node:zlib';
    const [taken, accounts] = [new Set(), new Set()];
    let ticks = 0;
    const timer = setInterval(async () => {
      const user = ticks++ >> 1;
      if (user === 10) clearInterval(timer);
      if (taken.has(user)) return;
      ${reserve};
      await ${work};
      taken.add(user);
      if (accounts.has(user)) throw new Error('two accounts');
      accounts.add(user);
    }, 1);`;
  const found = await report(signUp(''), { faults: [] });
  expect(found).toContain('two accounts');
  // A stream of zlib has two steps, which may outlast the timer only together.
  expect(needs(found)?.length).toBeLessThanOrEqual(name === 'zlib' ? 2 : 1);
  expect(needs(found)?.[0]).toMatch(new RegExp(`^Needs async_delays: app: .*${name}`));
  expect(await report(signUp(''), { faults: [], machine: 'mild' })).toBeNull();
  expect(await report(signUp('taken.add(user)'), { faults: [] })).toBeNull();
});

test('a kill falls between the open and the write of writeFile', async () => {
  const saver = (target: string) => `
    if (fs.existsSync('state')) JSON.parse(fs.readFileSync('state', 'utf8'));
    for (;;) {
      await fs.promises.writeFile('${target}', '{}');
      await fs.promises.rename('${target}', 'state');
      await new Promise((done) => setTimeout(done, 100));
    }`;
  const found = await report(saver('state'), { faults: ['kill'] });
  expect(found).toContain('SyntaxError');
  expect(needs(found)?.join()).toContain('in writeFile of state took');
  expect(await report(saver('new'), { faults: ['kill'] })).toBeNull();
});

test('of many unsynced files, the report names the one that had to survive', async () => {
  const found = await report(
    `if (fs.existsSync('head') && !fs.existsSync('data')) throw new Error('a head without data');
    for (const name of ['data', 'head', 'x', 'y', 'z']) fs.writeFileSync(name, name);
    setInterval(() => {}, 100);`,
    { faults: ['crash'] },
  );
  expect(needs(found)).toEqual([
    'Needs partial_write_back: app: the creation of /app/head reached the disk without a sync of ' +
      'its directory',
  ]);
  expect(found).toMatch(/has lost the creation of \/app\/data/);
});

test.each([
  ['rename-not-synced', 'acknowledged records are stored'],
  ['counter-in-a-file', 'ticket numbers are unique'],
  ['ack-before-fsync', 'acknowledged records are stored'],
  ['torn-log-tail', 'acknowledged records are stored'],
  ['overwrite-in-place', 'SyntaxError'],
])('%s is found, and its fix passes', async (name, rule) => {
  const pair = pairs.find((one) => one.name === name) as Pair;
  const buggy = { ...testOf(pair, 'buggy'), runs: 2000 };
  expect(await firstFailure(buggy, resolve('test/bench/bugs/pair.ts'))).toContain(rule);
  expect(await searchPair(pair, 'fixed', bounds)).toEqual({ found: null, error: null });
});

test('a program that creates files without an end meets the limit', async () => {
  const one = `
    import fs from 'node:fs';
    let count = 0;
    setInterval(() => {
      for (let i = 0; i < 1000; i++) fs.closeSync(fs.openSync('/data/' + count++, 'w'));
    }, 1);`;
  await expect(runPrograms({ one })).rejects.toThrow('one has more than 200,000 files on its disk');
});

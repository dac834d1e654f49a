/** What a program finds on its disk after a fault, and what the disk answers during one. */
import { expect, test } from 'vitest';
import { runPrograms } from './run-programs.ts';

const crash = { at: '1s', crash: 'one', for: '100ms' };
const disk = (problem: string) => ({ at: '500ms', disk: { nodes: 'one', problem }, for: '1s' });

/** Does `work` in its first life, and tells in its second what the file has. */
async function after(work: string, faults: readonly object[], seed = '1'): Promise<string> {
  const one = `
    import fs from 'node:fs';
    if (Date.now() % 60_000 === 0) { ${work} }
    else console.log(JSON.stringify(fs.readFileSync('/data/a', 'utf8')));
    setInterval(() => {}, 1000);`;
  const { said } = await runPrograms({ one }, { faults }, seed);
  return JSON.parse(said[0]?.slice('one: '.length) ?? '') as string;
}

test.each([
  "fs.writeFileSync('/data/a', 'kept', { flush: true })",
  "await fs.promises.appendFile('/data/a', 'kept', { flush: true })",
  "fs.writeSync(fs.openSync('/data/a', 'as'), 'kept')",
  "fs.createWriteStream('/data/a', { flush: true }).end('kept')",
])('%s survives a machine without power', async (work) => {
  expect(await after(work, [crash])).toBe('kept');
});

const synced = "fs.writeFileSync('/data/a', 'old', { flush: true });";

test.each([
  ["fs.appendFileSync('/data/a', 'NE')", ['old', 'oldN']],
  ["fs.writeFileSync('/data/a', 'NE')", ['', 'N']],
  ["fs.writeSync(fs.openSync('/data/a', 'r+'), 'NE')", ['old', 'Nld', 'NEd']],
  ["fs.writeFileSync('/data/b', 'NE'); fs.renameSync('/data/b', '/data/a')", ['', 'N']],
  [
    "fs.writeFileSync('/data/b', 'NE', { flush: true }); fs.renameSync('/data/b', '/data/a')",
    ['NE'],
  ],
])('a torn write after %s leaves %j (seeds 1 to 6)', async (work, left) => {
  const found = new Set<string>();
  for (const seed of '123456') {
    found.add(await after(synced + work, [disk('torn-write'), crash], seed));
  }
  expect(found).toEqual(new Set(left));
});

test('a process that is killed while the disk is full keeps what it wrote before', async () => {
  const faults = [disk('full'), { at: '1s', kill: 'one', for: '1s' }];
  expect(await after("fs.writeFileSync('/data/a', 'kept')", faults)).toBe('kept');
});

test('a life that does not touch the disk passes on what the one before has written', async () => {
  const one = `
    import fs from 'node:fs';
    const second = new Date().getSeconds();
    if (second === 0) fs.writeFileSync('/data/a', 'kept');
    if (second < 2) throw new Error('not yet');
    console.log(fs.readFileSync('/data/a', 'utf8'));`;
  const programs = { one: { run: './one.ts', restart: '1s' } };
  expect((await runPrograms({ one }, { programs })).said).toEqual(['one: kept']);
});

test.each([
  ['full', 'ENOSPC ENOSPC ok'],
  ['failing', 'EIO EIO EIO'],
])('a %s disk answers write, sync and read with %s, until it is well', async (problem, codes) => {
  const one = `
    import fs from 'node:fs';
    import { promisify } from 'node:util';
    const file = fs.openSync('/data/a', 'w');
    const ask = (name, ...given) =>
      new Promise((done) => fs[name](...given, (e) => done(e?.code ?? 'ok')));
    for (let i = 0; i < 2; i++) {
      await promisify(setTimeout)(1000);
      const written = [await ask('write', file, 'x'), await ask('fsync', file)];
      console.log(...written, await ask('readFile', '/data/a'));
    }`;
  const { said } = await runPrograms({ one }, { faults: [disk(problem)] });
  expect(said).toEqual([`one: ${codes}`, 'one: ok ok ok']);
});

test('output by its number, opendir and promisified calls answer as in Node', async () => {
  const one = `
    import fs from 'node:fs';
    import { promisify } from 'node:util';
    fs.writeSync(1, 'by number\\n');
    const file = fs.openSync('/data/a', 'w');
    fs.fchmodSync(file, 0o600);
    console.log(await promisify(fs.write)(file, 'abc'), await promisify(fs.exists)('/data/a'));
    for await (const { name } of await fs.promises.opendir('/data')) {
      console.log(name, fs.statSync('/data/a').mode.toString(8));
    }`;
  expect((await runPrograms({ one })).said).toEqual([
    'one: by number',
    "one: { bytesWritten: 3, buffer: 'abc' } true",
    'one: a 100600',
  ]);
});

test.each([
  ["fs.writeFileSync('/data/a', 'N', { flush: true })", ''],
  ["fs.writeFileSync('/data/b', 'N', { flush: true }); fs.renameSync('/data/b', '/data/a')", 'old'],
])('a crash within the sync of %s leaves %j', async (work, left) => {
  const slow = { at: '500ms', disk: { nodes: 'one', problem: 'slow', by: '1s' } };
  const later = `${synced} setTimeout(() => { ${work} }, 900);`;
  expect(await after(later, [slow, disk('torn-write'), crash])).toBe(left);
});

/** What a program finds on its disk after a fault, and how the disk behaves during one. */
import { expect } from 'vitest';
import { runPrograms } from './run-programs.ts';
import { slow } from '../helpers/slow.ts';

const crash = { at: '1s', crash: 'one', for: '100ms' };
const disk = (problem: string) => ({ at: '500ms', disk: { nodes: 'one', problem }, for: '1s' });
const harsh = { partial_write_back: true, async_delays: true };

interface Setting {
  readonly faults?: readonly object[];
  readonly machine?: unknown;
  readonly seeds?: string;
  readonly duration?: string;
}

/**
 * Does `work` in each of 100 directories, where the file `a` holds a durable "old" and `b` does not
 * exist. Returns the different contents of `a` that the last process finds; null: there is no `a`.
 */
async function after(work: string, setting: Setting = {}): Promise<Set<string | null>> {
  const { seeds = '1', ...scenario } = setting;
  const one = `
    import fs from 'node:fs';
    const sync = (path) => fs.fsyncSync(fs.openSync(path, 'r'));
    const later = (ms, work) => setTimeout(work, ms);
    const all = Array.from({ length: 100 }, (_, i) => '/data/' + i);
    const read = (path) => (fs.existsSync(path) ? fs.readFileSync(path, 'latin1') : null);
    setInterval(() => {}, 1000);
    if (Date.now() % 60_000 !== 0) console.log(JSON.stringify(all.map((d) => read(d + '/a'))));
    else {
      for (const d of all) {
        fs.mkdirSync(d);
        fs.writeFileSync(d + '/a', 'old', { flush: true });
        sync(d);
      }
      await Promise.all(all.map(async (d) => { const [a, b] = [d + '/a', d + '/b']; ${work} }));
    }`;
  const found = new Set<string | null>();
  for (const seed of seeds) {
    const rest = { faults: [crash], machine: harsh, ...scenario };
    const { said, violation } = await runPrograms({ one }, rest, seed);
    expect(violation).toBeNull();
    const contents = JSON.parse(said.at(-1)?.slice('one: '.length) ?? '') as (string | null)[];
    for (const content of contents) found.add(content);
  }
  return found;
}

slow.each([
  "fs.writeFileSync(a, 'kept', { flush: true })",
  "await fs.promises.writeFile(a, 'kept', { flush: true })",
  'fs.writeSync(fs.openSync(a, fs.constants.O_WRONLY | fs.constants.O_SYNC), "kept")',
  "fs.createWriteStream(a, { flush: true }).end('kept')",
  "fs.writeFileSync(b, 'kept', { flush: true }); fs.renameSync(b, a); sync(d)",
])('%s survives a power cut', async (work) => {
  expect(await after(work)).toEqual(new Set(['kept']));
});

const append = "fs.appendFileSync(a, 'NE')";
const inPlace = "fs.writeFileSync(a, 'NE')";
const overwrite = "fs.writeSync(fs.openSync(a, 'r+'), 'NE')";
const unsynced = "fs.writeFileSync(b, 'NE'); fs.renameSync(b, a)";
const renamed = "fs.writeFileSync(b, 'NE', { flush: true }); fs.renameSync(b, a)";

slow.each([
  [append, ['old', 'old\0\0', 'oldNE'], '1'],
  [inPlace, ['old', '', '\0\0', 'NE'], '1'],
  [overwrite, ['old', 'NEd'], '1'],
  [`${unsynced}; sync(d)`, ['', '\0\0', 'NE'], '1'],
  [`${renamed}; sync('/data')`, ['old', 'NE'], '123'],
  ["fs.unlinkSync(a); sync(d); fs.writeFileSync(a, 'NE', { flush: true })", [null, 'NE'], '123'],
])('a power cut after %s leaves %j', async (work, left, seeds) => {
  expect(await after(work, { seeds })).toEqual(new Set(left));
});

slow.each([
  [append, ['old', 'oldN']],
  [inPlace, ['', 'N']],
  [overwrite, ['old']],
  [unsynced, ['', 'N']],
  [renamed, ['NE']],
])('on a mild machine, a torn write after %s leaves %j', async (work, left) => {
  const faults = [disk('torn-write'), crash];
  expect(await after(work, { faults, machine: 'mild' })).toEqual(new Set(left));
});

slow('on a mild machine a power cut keeps no unsynced data, and any sync saves names', async () => {
  const work = `${renamed}; sync('/tmp'); ${append}`;
  expect(await after(work, { machine: 'mild' })).toEqual(new Set(['NE']));
});

slow('a kill keeps the cache, and syncs it only on a mild machine', async () => {
  const kill = { at: '500ms', kill: 'one', for: '100ms' };
  expect(await after(overwrite, { faults: [kill] })).toEqual(new Set(['NEd']));
  const faults = [kill, crash];
  expect(await after(overwrite, { faults })).toEqual(new Set(['old', 'NEd']));
  expect(await after(overwrite, { faults, machine: 'mild' })).toEqual(new Set(['NEd']));
});

slow('files and names are written back after 30 s', async () => {
  const at = (time: string) => ({ faults: [{ ...crash, at: time }], duration: '32s' });
  expect(await after(unsynced, at('29s'))).toContain('\0\0');
  expect(await after(unsynced, at('31s'))).toEqual(new Set(['NE']));
});

slow('a sync that succeeds after one that failed does not write the pages', async () => {
  const retried = `${append}; later(600, () => { try { sync(a); } catch {} }); later(1600, () => {`;
  const faults = [disk('failing'), { ...crash, at: '2s' }];
  expect(await after(`${retried} sync(a) })`, { faults })).toEqual(new Set(['old\0\0']));
  const rewritten = `${retried} fs.writeFileSync(a, 'oldNE'); sync(a) })`;
  expect(await after(rewritten, { faults })).toEqual(new Set(['oldNE']));
});

slow('a lying disk loses what its syncs covered', async () => {
  const work = `later(600, () => { ${overwrite}; sync(a) })`;
  expect(await after(work, { faults: [disk('lying-fsync'), crash] })).toEqual(new Set(['old']));
});

slow('a process that is killed while the disk is full keeps what it wrote before', async () => {
  const faults = [disk('full'), { at: '1s', kill: 'one', for: '1s' }];
  expect(await after(inPlace, { faults })).toEqual(new Set(['NE']));
});

slow('what follows a sync that the power cut interrupts has not happened', async () => {
  const slow = { at: '500ms', disk: { nodes: 'one', problem: 'slow', by: '1s' } };
  const work = `if (d === all[0]) later(900, () => { ${renamed} })`;
  const faults = [slow, disk('torn-write'), crash];
  expect(await after(work, { faults })).toEqual(new Set(['old']));
});

slow('files of the project stay changed and deleted after a restart', async () => {
  const one = `
    import fs from 'node:fs';
    console.log(fs.readdirSync('.').join(), fs.readFileSync('two.ts', 'utf8'));
    fs.appendFileSync('two.ts', '+');
    fs.rmSync('three.ts', { force: true });
    setInterval(() => {}, 1000);`;
  const faults = [{ at: '1s', kill: 'one', for: '1s' }];
  const { said } = await runPrograms({ one, two: '//', three: '' }, { faults });
  expect(said).toEqual(['one: one.ts,three.ts,two.ts //', 'one: one.ts,two.ts //+']);
});

slow('an incarnation that does not touch the disk preserves earlier writes', async () => {
  const one = `
    import fs from 'node:fs';
    const second = new Date().getSeconds();
    if (second === 0) fs.writeFileSync('/data/a', 'kept');
    if (second < 2) throw new Error('not yet');
    console.log(fs.readFileSync('/data/a', 'utf8'));`;
  const programs = { one: { run: './one.ts', restart: '1s' } };
  expect((await runPrograms({ one }, { programs })).said).toEqual(['one: kept']);
});

slow.each([
  ['full', 'ENOSPC ok ok'],
  ['failing', 'EIO EIO EIO'],
])(
  'a %s disk answers write, sync and read with %s, until the fault ends',
  async (problem, codes) => {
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
  },
);

slow('a full disk refuses only new blocks', async () => {
  const one = `
    import fs from 'node:fs';
    const file = fs.openSync('/data/a', 'w');
    fs.writeSync(file, 'old');
    const write = (at) => fs.write(file, 'x', at, (error) => console.log(at, error?.code ?? 'ok'));
    setTimeout(() => [0, 4095, 4096].forEach(write), 1000);`;
  const { said } = await runPrograms({ one }, { faults: [disk('full')], machine: 'mild' });
  expect(said).toEqual(['one: 0 ok', 'one: 4095 ok', 'one: 4096 ENOSPC']);
});

slow('writes to a descriptor, opendir and promisified calls behave as in Node', async () => {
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

/** Which command may replace a saved failure, and how a user gets back to one. */
import { execFile, spawnSync } from 'node:child_process';
import {
  appendFileSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { beforeEach, expect, test } from 'vitest';
import { placesOf } from '../../sim/frontends/simulate/failure.ts';
import { failureIn, placeOf, saveFound, saveImported, stampOf } from '../../sim/pipeline/index.ts';
import { unfinished } from '../../sim/pipeline/index.ts';
import { writeWhole } from '../../sim/support/io/index.ts';
import { readTrace, writeTrace, type Trace } from '../../sim/trace/index.ts';
import { withSlashes } from '../helpers/paths.ts';
import { slow } from '../helpers/slow.ts';
import { main } from './harness.ts';
import { expectMatchingFiles, savedFolders, SCENARIOS, typed } from './saved-folder.ts';

beforeEach(savedFolders());

const TRACE = 'out/raft-7.msgpack';
const SEARCH = 'search raft.yaml --max-failures 1';
const RUN = 'run other/raft.yaml';

const files = (): string[] => readdirSync('out').filter((name) => name !== '.gitignore');
const saved = (path = TRACE): Trace => readTrace(readFileSync(path)).trace ?? expect.unreachable();

test.each([
  [RUN, 'run raft.yaml'],
  [RUN, `${RUN} --set duration=100ms`],
  [RUN, 'search other/raft.yaml --max-failures 1'],
  [SEARCH, `${RUN} --runs 1 --out out`],
  [SEARCH, 'search other/raft.yaml --strategy exhaustive'],
])('the failure of `%s` outlasts `%s`', async (first, second) => {
  await typed(first);
  const before = readFileSync(TRACE);
  await typed(second);
  expect(readFileSync(TRACE).equals(before)).toBe(true);
  expect(files()).toContain('raft-7-2.msgpack');
});

slow.each([
  [RUN, 'violates', '--set duration=1s', 1],
  ['search other/raft.yaml --max-failures 1', 'violates', '--bounds crashes=0', 1],
  [RUN, 'violates', '--set expect=holds', 2],
  [RUN, 'holds', '--set expect=violates', 2],
  [RUN, '{ raft/log-matching: violates }', '--set duration=1s', 2],
])('`%s` with `expect: %s`, and then with %s, leaves %i', async (line, expected, flags, traces) => {
  appendFileSync('other/raft.yaml', `expect: ${expected}\n`);
  await typed(line);
  const before = readFileSync(TRACE);
  await typed(`${line} ${flags}`);
  expect(files().filter((name) => name.endsWith('.msgpack'))).toHaveLength(traces);
  expect(readFileSync(TRACE).equals(before)).toBe(traces === 2);
});

test('the same test replaces its failure after an edit, and a replay says so', async () => {
  await typed(RUN);
  writeFileSync('other/raft.yaml', SCENARIOS['raft.yaml']);
  expect((await typed('run ./other/raft.yaml')).err).toContain('replaces the failure');
  expect((await typed(RUN)).err).not.toContain('replaces');
  expect(files()).toEqual(['raft-7.msgpack']);
  const { out, code } = await typed(`replay ${TRACE} --lenient`);
  expect(out).toContain('never failed');
  expect(out).not.toContain('✓');
  expect(code).toBe(0);
});

slow('a run that is too short for its verdict replaces no failure', async () => {
  writeFileSync('rules.mjs', 'export const eventually = { never: () => false };');
  const line = 'run raft.yaml --set eventually=./rules.mjs --set recovery_time=1s';
  await typed(line);
  const before = files();
  const { code, err } = await typed(`${line} --no-html`);
  expect(err).toContain('played again');
  expect(err).not.toContain('replaces');
  expect([code, files()]).toEqual([1, before]);
});

test('a replay says that it ignores an edit, and which command tests it', async () => {
  await typed('search other/raft.yaml --max-failures 1');
  const note = async (): Promise<string> => (await typed(`replay ${TRACE} --lenient`)).err;
  expect(await note()).toMatch(/quorum-half.*Reproduce/s);
  writeFileSync('other/raft.yaml', SCENARIOS['raft.yaml']);
  expect(await note()).toMatch(/Test edit .* search other\/raft.yaml --seed 7\n/);
});

test('a search keeps a saved scenario that was edited', async () => {
  await typed(SEARCH);
  appendFileSync('out/raft-7.yaml', '# mine\n');
  await typed(SEARCH);
  expect(readFileSync('out/raft-7.yaml', 'utf8')).toContain('# mine');
  expect(files()).toContain('raft-7-2.yaml');
  expect((await typed(`replay ${TRACE}`)).err).toMatch(/Test edit .* run out\/raft-7.yaml\n/);
});

test("--out replaces the failure that it names, but never deletes a user's scenario", async () => {
  await typed(SEARCH);
  await typed(`run raft.yaml --out ${TRACE}`);
  expect(files()).toEqual(['raft-7.msgpack']);
  for (const line of [RUN, 'run raft.yaml', RUN]) await typed(`${line} --out raft.msgpack`);
  expect(readFileSync('raft.yaml', 'utf8')).toBe(SCENARIOS['raft.yaml']);
  expect((await typed(`view --html raft.msgpack ${TRACE}`)).code).toBe(2);
});

test.each(['this release', 'version 0.10.0'])(
  'a run names the failure of a search by %s',
  async (by) => {
    await typed(SEARCH);
    const { savedBy: _, ...footer } = saved().footer ?? expect.unreachable();
    if (by !== 'this release') writeFileSync(TRACE, writeTrace({ ...saved(), footer }));
    const { err } = await typed('raft.yaml --seed 7');
    const { out } = await typed(/Replay it (.*)/.exec(err)?.[1] ?? '');
    expect(out).toContain(by === 'this release' ? 'search with seed 7, run' : 'found by a search');
    expect(out + (await typed('out/raft-7.yaml')).out).not.toContain(saved().header.seed);
    expect((await typed(/Story +(.*)/.exec(out)?.[1] ?? '')).out).toContain('becomes leader');
  },
);

test.each([
  `${RUN} --seed 9 --set duration=2s --json`,
  `${RUN} --skip raft/log-matching --set cluster_config.nodes=2 -q`,
  `${SEARCH} --seed 9 --time 60s --bounds crashes=0`,
  'search other/raft.yaml --strategy exhaustive --bounds epochs=1',
])('the log of `%s` is enough to get the same trace', async (line) => {
  const hashes = (): unknown[] =>
    files().map((name) => readTrace(readFileSync(`out/${name}`)).trace?.footer?.hash);
  const { out, err } = await typed(line);
  const before = hashes();
  rmSync('out', { recursive: true });
  expect((await typed(/Reproduce (.*)/.exec(out + err)?.[1] ?? '')).code).toBe(1);
  expect(hashes()).toEqual(before);
});

test('replay names the traces of a seed, a page or a scenario', async () => {
  expect((await typed('replay')).err).toContain('There is no trace in out/');
  await typed(RUN);
  await typed('run raft.yaml --seed 17');
  for (const given of [
    '',
    ' 7',
    ' --seed 7',
    ' out/raft-7.html',
    ' 7.msgpack',
    ' raft.yaml --seed 7',
  ]) {
    const { code, err } = await typed(`replay${given}`);
    expect(withSlashes(/schism replay (.*)/.exec(err)?.[1] ?? '')).toBe(TRACE);
    expect(err.includes('raft-17')).toBe(given === '');
    expect(code).toBe(2);
  }
});

test('a search that is killed while it shrinks leaves the finished failure whole', async () => {
  await typed(`${RUN} --out found.msgpack`);
  const found = await failureIn(saved('found.msgpack'));
  await typed(SEARCH);
  const [before, bytes] = [files(), readFileSync(TRACE)];
  const place = unfinished(placeOf('raft.yaml', '7', undefined));
  for (const _ of [1, 2]) saveFound(found ?? expect.unreachable(), place);
  expect(files()).toEqual(['raft-7-2.msgpack', ...before]);
  expect(readFileSync(TRACE)).toEqual(bytes);
  await typed(SEARCH);
  expect(files()).toEqual(before);
});

test('trace refresh renews the page and the scenario, which stay with their test', async () => {
  await typed(SEARCH);
  const before = files();
  const { header, ...rest } = saved();
  writeFileSync(TRACE, writeTrace({ ...rest, header: { ...header, seed: 'another' } }));
  writeWhole('out/raft-7.yaml', 'scenario', '# of the old run\n');
  expect((await typed(`trace refresh ${TRACE}`)).out).toContain('1 refreshed');
  expect(files()).toEqual(before);
  expectMatchingFiles();
  await typed(SEARCH);
  expect(files()).toEqual(before);
});

test('a call of simulate is known by its test, and keeps its own copy of the rules', ({ task }) => {
  const place = () => placesOf('orders.test.ts', {})(1, undefined);
  const [first, second] = [place(), place()];
  expect(JSON.stringify(first.owner)).toContain(task.name);
  expect(stampOf(first).test).not.toBe(stampOf(second).test);
  const path = saveImported('first', 'rules.mjs', first);
  expect(saveImported('second', 'rules.mjs', second)).not.toBe(path);
});

slow('commands that run at once each keep their failure, also after one was killed', async () => {
  mkdirSync('out');
  writeFileSync(`out/.saving-${spawnSync(process.execPath, ['-v']).pid}-0`, '');
  const start = (line: string): Promise<string> =>
    new Promise((resolve) => {
      execFile(process.execPath, [...main, ...line.split(' ')], (_, out) => resolve(out));
    });
  const outputs = await Promise.all([`${SEARCH} -j1`, RUN, `${RUN} --set duration=1s`].map(start));
  const checks = outputs.map((out) => /Check fix .*(replay .*)/.exec(out)?.[1] ?? '');
  expect(new Set(checks).size).toBe(3);
  for (const line of checks) expect((await typed(line)).code).toBe(1);
  expectMatchingFiles();
  expect(files().filter((name) => name.startsWith('.'))).toEqual([]);
});

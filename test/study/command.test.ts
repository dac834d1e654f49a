/** `run --set`, from its flags to its outputs. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { cli, cliProcess, temporaryFolder } from '../cli/harness.ts';
import { expectShown } from '../helpers/shown.ts';
import { slow } from '../helpers/slow.ts';
import { blocks } from '../readme/blocks.ts';
import { exact, study, studyJson } from './harness.ts';

const folder = temporaryFolder();
const linesIn = (path: string): string[] => readFileSync(path, 'utf8').trimEnd().split('\n');
const SIZES = '--set cluster_config.nodes=3,5';

slow('the CSV file and the JSON have the same rows, and a row can be repeated', async () => {
  const csv = join(folder, 'same.csv');
  const { rows } = await studyJson(exact, `${SIZES} --runs 2 --csv ${csv}`);
  expect(rows.map((row) => Object.values(row).slice(0, 2).join())).toEqual([
    '3,1',
    '5,1',
    '3,2',
    '5,2',
  ]);
  expect(linesIn(csv)).toEqual(
    [Object.keys(rows[0] ?? {}), ...rows.map(Object.values)].map(String),
  );
  const again = await studyJson(exact, '--set cluster_config.nodes=5 --seed 2 --runs 1');
  expect(again.rows).toEqual([rows[3]]);
});

slow('plain --runs has the table, and says what the model lacks', async () => {
  const { out } = await study(exact, '--runs 2');
  expect(out).toMatch(/ops\/s +p50 ms.*\n +[\d.]+ ±[\d.]+ +20\b/);
  expect(out).toContain('handlers take no time');
});

slow('the table counts the runs that lack a figure', async () => {
  const crash = { ...exact, faults: [{ at: '800ms', crash: '{leader}' }] };
  const { rows } = await studyJson(crash, '--runs 8');
  const lacking = rows.filter((row) => row['failover_mean_ms'] === null).length;
  const { out } = await study(crash, '--runs 8');
  expect(out).toContain(` [${lacking}]`);
  expect(out).toContain('unfinished failovers');
});

slow('the mistakes of all points are reported before any run', async () => {
  const csv = join(folder, 'none.csv');
  const { code, err } = await study(
    exact,
    `--set protocol=raft,rafd --set duration=1s,x --csv ${csv}`,
  );
  expect(err).toMatch(/protocol=rafd, duration=1s.*raft/);
  expect(err).toContain('protocol=raft, duration=x');
  expect([code, existsSync(csv)]).toEqual([2, false]);
});

slow('a violation names its point and seed, which reproduce it with a trace', async () => {
  const file = 'scenarios/raft/stale-read.yaml';
  const { code, out } = await cli([
    file,
    '--set',
    'expect=holds',
    '--set',
    'shows=null',
    '--set',
    'options.reads=log,local',
    '--runs',
    '1',
  ]);
  expect(code).toBe(1);
  expect(out).toContain('no invariant is violated at 1 other point');
  const args = /Reproduce .*(scenarios.*reads=local)/.exec(out)?.[1]?.split(' ') ?? [];
  const trace = join(folder, 'again.msgpack');
  expect(await cli([...args, '--out', trace, '--no-html'])).toMatchObject({ code: 1 });
  expect(existsSync(trace)).toBe(true);
});

slow('with --json, a failing point has its command on standard error', async () => {
  const flags = '--set expect=holds --set shows=null --set options.reads=log,local --runs 1 --json';
  const { err } = await cli(['scenarios/raft/stale-read.yaml', '--no-trace', ...flags.split(' ')]);
  expect(err.match(/Reproduce .*/g)).toEqual([expect.stringMatching(/--seed 1 .*reads=local$/)]);
});

slow(
  "the notes have the clients' timeout with faults, and an outage's differing length",
  async () => {
    const faulty = { ...exact, faults: [{ at: '800ms', crash: 'n2' }] };
    const { notes } = await studyJson(faulty, '--set network_assumptions.latency_ms=5,10 --runs 1');
    expect(notes.join()).toMatch(/time out after 1000 ms.*outage after 150 to 200 ms/);
    expect((await studyJson(exact, `${SIZES} --runs 1`)).notes.join()).not.toContain('outage');
  },
);

slow('runs that random faults have spared give a rough interval', async () => {
  const flags = '--set network_assumptions.partition_probability=0,0.001 --runs 3';
  const { points } = await studyJson({ ...exact, duration: '2s' }, flags);
  const areRough = points.map(({ figures }) => figures['ops_per_second']?.rough);
  expect(areRough).toEqual([undefined, true]);
});

slow('defaults that differ between points are named', async () => {
  const plain = { protocol: 'raft', cluster_config: { nodes: 3 } };
  const flags = '--set network_assumptions.latency_ms=50,100 --runs 1';
  expect((await studyJson(plain, flags)).notes.join()).toContain('also differ in duration');
  expect((await studyJson(exact, flags)).notes.join()).not.toContain('also differ');
});

slow('Ctrl-C keeps the finished rows', async () => {
  const csv = join(folder, 'interrupted.csv');
  const brief = { ...exact, duration: '10ms' };
  const { code } = await study(brief, `${SIZES} --runs 1000 --csv ${csv}`, { interrupt: true });
  expect([code, linesIn(csv).length]).toEqual([130, 2]);
});

slow('two threads give the result of one', async () => {
  const file = join(folder, 'threads.yaml');
  writeFileSync(file, JSON.stringify(exact));
  const args = [file, ...`${SIZES} --runs 3 --seed 1 --json --no-trace --jobs`.split(' ')];
  const { out } = await cli([...args, '1']);
  expect(cliProcess([...args, '2'])).toMatchObject({ out, err: '' });
});

slow("the manual's first study prints its table", async () => {
  const [command = '', ...shown] = blocks('docs/studies.md', 'console')[0]?.split('\n') ?? [];
  const { code, out } = await cli([...command.split(' ').slice(4), '--jobs', '1', '--no-trace']);
  expect(code, out).toBe(0);
  expectShown('docs/studies.md', shown.join('\n'), out);
});

const manual = blocks('docs/studies.md', 'sh').flatMap((block) => block.trim().split('\n'));

slow.each(manual)('the manual: %s', async (command) => {
  const args = command
    .replace(/ --runs.*/s, '')
    .replaceAll("'", '')
    .split(' ')
    .slice(3);
  const { code, out } = await cli([...args, '--runs', '1', '--jobs', '1', '--no-trace']);
  expect(code, out).toBe(0);
});

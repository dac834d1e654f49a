/** Tests that need a real process: pipes, signals and exit codes. */
import { spawn, spawnSync, type StdioOptions } from 'node:child_process';
import { closeSync, existsSync, openSync, readdirSync } from 'node:fs';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { expectGolden } from '../helpers/golden.ts';
import { cli, main, temporaryFolder } from '../cli/harness.ts';

const folder = temporaryFolder();
const line = [process.execPath, ...main].map((word) => `"${word}"`).join(' ');
const env = { ...process.env, NO_COLOR: undefined, FORCE_COLOR: undefined, CI: '1' };

function schism(...args: string[]) {
  return spawnSync(process.execPath, [...main, ...args], { encoding: 'utf8', env });
}

test('the split brain is told as a story of at most 25 lines', () => {
  const trace = join(folder, 'split-brain.msgpack');
  const { stdout, stderr, status } = schism('scenarios/split-brain.yaml', '--out', trace);
  expect(stderr).toBe('');
  expect(status).toBe(0);
  const [story = ''] = stdout.split('\n\n').slice(1);
  expect(story.split('\n').length).toBeLessThanOrEqual(25);
  const withoutCounts = stdout
    .replace(/all \d+ invariants/, 'all N invariants')
    .replace(/✓ \d+ more hold/, '✓ N more hold');
  expectGolden(
    'cli/split-brain.txt',
    withoutCounts.replaceAll(trace, 'out/split-brain-42.msgpack'),
  );
});

test('--json leaves nothing but JSON on the output', () => {
  const { stdout, stderr } = schism('scenarios/split-brain.yaml', '--json', '--no-trace');
  expect(stdout.trimEnd().split('\n')).toHaveLength(1);
  expect(JSON.parse(stdout)).toMatchObject({ outcome: 'passed', seed: '42' });
  expect(stderr).toContain('seed 42');
});

test('two processes write the same bytes for one seed', () => {
  const paths = ['a.msgpack', 'b.msgpack'].map((name) => join(folder, name));
  for (const path of paths) schism('scenarios/raft/basic-election.yaml', '-q', '--out', path);
  const [a, b] = paths.map((path) => readFileSync(path));
  expect(a?.equals(b ?? Buffer.alloc(0))).toBe(true);
});

test('a closed pipe ends the command quietly, with exit code 141', () => {
  const command = `{ ${line} list --json; echo $? >&3; } | head -c 10`;
  const stdio: StdioOptions = ['ignore', 'pipe', 'pipe', 'pipe'];
  const { output } = spawnSync('sh', ['-c', command], { encoding: 'utf8', env, stdio });
  const [, stdout, stderr, status] = output;
  expect(stdout).toHaveLength(10);
  expect(stderr).toBe('');
  expect(status).toBe('141\n');
});

test.runIf(existsSync('/bin/bash'))('a reader that reads nothing ends the command quietly', () => {
  const run = `${line} list --json`;
  const into = ['-o', 'pipefail', '-c', `${run} > >(exit 0); exit $?`];
  expect(spawnSync('/bin/bash', into, { encoding: 'utf8', env }).stderr).toBe('');
});

test("an error in a timer of a user's module is a usage error, not a violation", () => {
  const lock = readFileSync('test/examples/lock.ts', 'utf8')
    .replaceAll("'../../", `'${process.cwd()}/`)
    .concat("\nsetTimeout(() => { throw new Error('a late surprise'); }, 1);\n");
  writeFileSync(join(folder, 'late.ts'), lock);
  const scenario = join(folder, 'late.yaml');
  const text = 'name: a module with a timer of its own\nprotocol: ./late.ts\nduration: 5s\n';
  writeFileSync(scenario, `${text}cluster_config: { nodes: 3 }\n`);
  const { stderr, status } = schism(scenario, '--no-trace');
  expect(stderr).toMatch(/a late surprise: .*\n {2}thrown at .*late\.ts/);
  expect(status).toBe(2);
});

test('a folder as standard input is a usage error', () => {
  const stdin = openSync(folder, 'r');
  const { stderr, status } = spawnSync(process.execPath, [...main, 'validate', '-'], {
    encoding: 'utf8',
    env,
    stdio: [stdin, 'pipe', 'pipe'],
  });
  closeSync(stdin);
  expect(stderr).toBe('the standard input is a folder: name a file in it\n');
  expect(status).toBe(2);
});

if (!existsSync('/dev/full')) console.log('NOTICE: some tests here need Linux: skipped');

test.runIf(existsSync('/dev/full'))(
  'a full output device is reported without a stack trace',
  () => {
    const stdout = openSync('/dev/full', 'w');
    const { stderr, status } = spawnSync(process.execPath, [...main, 'list'], {
      encoding: 'utf8',
      env,
      stdio: ['ignore', stdout, 'pipe'],
    });
    closeSync(stdout);
    expect(stderr).toBe('cannot write standard output: no space is left on the device\n');
    expect(status).toBe(2);
  },
);

test.runIf(existsSync('/bin/sh'))('a trace that goes into a pipe is still explained', () => {
  const pipe = join(folder, 'pipe');
  const figure = 'scenarios/raft/figure-8.yaml';
  const run = `${line} ${figure} --out "${pipe}"`;
  const command = `mkfifo "${pipe}" && (cat "${pipe}" > /dev/null & ${run})`;
  const { stdout, status } = spawnSync('sh', ['-c', command], { encoding: 'utf8', env });
  expect(stdout).toMatch(/▶ .*commits entry 2/);
  expect(status).toBe(0);
});

test.each([
  ['Ctrl-C', 'SIGINT', 130],
  ['SIGTERM', 'SIGTERM', 143],
] as const)('%s ends the run and leaves a trace that replays', async (_what, signal, wanted) => {
  const scenario = join(folder, 'long.yaml');
  const text = readFileSync('scenarios/split-brain.yaml', 'utf8');
  writeFileSync(scenario, text.replace('duration: 5s', 'duration: 2h'));
  const trace = join(folder, 'long.msgpack');
  const child = spawn(process.execPath, [...main, scenario, '--out', trace], { env });
  let out = '';
  child.stdout.on('data', (part: Buffer) => {
    if (out === '') child.kill(signal);
    out += part.toString();
  });
  const code = await new Promise((resolve) => child.on('close', resolve));
  expect(code).toBe(wanted);
  expect(readdirSync(folder).filter((name) => name.endsWith('.new'))).toEqual([]);
  expect(out).toMatch(/interrupted: after \d+ events?, at \d+ ms; these results are not final/);
  expect(out.trimEnd().split('\n').at(-1)).toMatch(/^seed 42 · /);
  expect((await cli(['replay', trace])).out).toContain('the same run');
});

test('the time limit is off under a debugger', () => {
  const look = `
    import { calls } from './sim/load/registry/calls.ts';
    import { limitCalls } from './sim/load/registry/time-limit.ts';
    limitCalls();
    console.log(calls.limit !== null);`;
  const watches = (...debugging: string[]) => {
    const args = [...debugging, '--import', 'tsx', '--input-type=module', '--eval', look];
    return spawnSync(process.execPath, args, { encoding: 'utf8' }).stdout;
  };
  expect([watches(), watches('--inspect=0')]).toEqual(['true\n', 'false\n']);
});

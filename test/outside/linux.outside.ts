/** Linux executables under the engine: verdicts, determinism, faults, limits and containment. */
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import {
  appendFileSync,
  chmodSync,
  copyFileSync,
  readdirSync,
  readFileSync,
  rmSync,
} from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { beforeAll, describe, expect, test, vi } from 'vitest';
import { cli } from '../cli/harness.ts';
import { runAlone } from '../linux/run-alone.ts';
import { folder, maelstrom, written } from '../maelstrom/harness.ts';

const canRun =
  process.platform === 'linux' &&
  process.arch === 'x64' &&
  spawnSync('cc', ['--version']).status === 0;
if (!canRun) console.warn('Linux executables are skipped: they need Linux x64 and a C compiler');

const [node, counter] = [join(folder, 'misbehave'), join(folder, 'counter')];
const source = (name: string) => join(import.meta.dirname, '../linux/nodes', name);
const cc = (...args: string[]) => execFileSync('cc', ['-w', '-pthread', ...args]);
const echo = (how: string, bin = node) =>
  maelstrom(bin, `-w echo --node-count 1 --time-limit 1 ${how}`.trim());
const request = '{"src":"c1","dest":"n1","body":{"type":"echo","echo":1,"msg_id":1}}\n';

/** The lines that the counter prints under these faults. */
async function printed(faults: string, args = '[]') {
  const text =
    `programs: { counter: { run: ./counter, args: ${args} } }\n` +
    `machine: mild\nduration: 1s\nfaults: ${faults}\n`;
  const trace = join(folder, 'counter.msgpack');
  const { code, out, err } = await cli([
    'run',
    written('counter.yaml', text),
    '-o',
    trace,
    '--no-html',
  ]);
  expect([code, out + err]).toEqual([0, expect.any(String)]);
  const { out: events } = await cli(['trace', 'export', '--format', 'jsonl', trace]);
  return [...events.matchAll(/"event":"printed","context":\{"text":"(.*?)"/g)].map(
    ([, line]) => line,
  );
}

describe.skipIf(!canRun)('a Linux executable', () => {
  beforeAll(() => {
    cc('-o', node, source('misbehave.c'));
    cc('-o', counter, source('counter.c'));
  });

  test('that waits for input, or spins until a thread has run, passes', async () => {
    const cores = availableParallelism();
    expect([(await echo('')).code, (await echo('spin')).code]).toEqual([0, 0]);
    expect(availableParallelism()).toBe(cores);
  });

  test.each(['count-and-yield', 'count-and-read-clock'])(
    'that waits by %s gives way, always in the same round',
    async (how) => {
      const run = () => runAlone(node, { args: [how], stdin: request, seed: 1 });
      const first = await run();
      expect(first.lines).toContainEqual(expect.stringMatching(/^\d+ rounds$/));
      expect(await run()).toEqual(first);
    },
  );

  test('has the names of Linux', async () => {
    const script = source('names.py');
    const real = execFileSync(script, { encoding: 'utf8' }).trimEnd().split('\n');
    expect((await runAlone(script)).lines.join('\n').split('\n')).toEqual(real);
  });

  test.each([
    ['segfault', /n0 was killed by SIGSEGV[^]*follow_null\s+misbehave\s+main/],
    ['deadlock', /n0 is deadlocked: all of its 2 threads[^]*misbehave[^]*lock_backwards/],
  ])('fails by a %s, with its stack', async (how, message) => {
    const { code, out } = await echo(how);
    expect([code, out]).toEqual([1, expect.stringMatching(message)]);
  });

  test('has its stack trace printed once', async () => {
    const script = written(
      'panics',
      "#!/bin/sh\nread a\necho 'panic: no\n main.go:7' >&2\nexit 2\n",
    );
    chmodSync(script, 0o755);
    const { code, out } = await echo('', script);
    expect([code, out.match(/main\.go:7/g)]).toEqual([1, ['main.go:7']]);
  });

  const hasRdrand = canRun && readFileSync('/proc/cpuinfo', 'utf8').includes('rdrand');
  test.each<readonly [string, RegExp]>([
    ...(hasRdrand
      ? [['rdrand', /n0 is not deterministic: .* it printed "\d+" and "\d+"/] as const]
      : []),
    ['ptrace', /the system call ptrace/],
    [
      'loop',
      /computes for more than 5 s without a system call[^]*add a yield[^]*on its stack: .*main/,
    ],
    ['memory', /more than 1,024 MB of memory/],
    ['threads', /more than 1,000 threads/],
    ['processes', /more than 64 processes/],
    ['output', /prints more than 128 MB/],
  ])('is inconclusive by %s, which is named', async (how, message) => {
    const { code, out, err } = await echo(how);
    expect([code, out + err]).toEqual([3, expect.stringMatching(message)]);
  });

  test('replays, until it is built anew', async () => {
    const [copy, trace] = [join(folder, 'copy'), join(folder, 'copy-echo-1.msgpack')];
    copyFileSync(node, copy);
    await echo('segfault', copy);
    expect((await cli(['replay', trace])).out).toContain('the same run');
    appendFileSync(copy, 'more');
    expect(await cli(['replay', trace])).toMatchObject({
      code: 4,
      out: expect.stringMatching(/copy has changed/),
    });
  });

  test('runs its threads in an order that the seed decides', async () => {
    const order = async (seed: number) =>
      (await runAlone(node, { args: ['race'], stdin: request, seed })).lines[0];
    const orders = [];
    for (const seed of [...Array(20).keys(), 0]) orders.push(await order(seed));
    expect(orders.at(-1)).toBe(orders[0]);
    expect(new Set(orders).size).toBeGreaterThan(2);
  });

  test('changes only its own copy of a host file, and inherits no variable', async () => {
    const path = written('host.txt', 'the host');
    vi.stubEnv('SECRET_OF_THE_HOST', '1');
    const { lines } = await runAlone(node, { args: ['host', path], stdin: request });
    vi.unstubAllEnvs();
    expect([lines[0], readFileSync(path, 'utf8')]).toEqual([
      'the host and more, unlink 0',
      'the host',
    ]);
    expect(lines.join()).toMatch(/HOSTNAME=n1/);
    expect(lines.join()).not.toMatch(/SECRET/);
  });

  test('keeps its files through a kill, and only synced ones through a power cut', async () => {
    const fault = (kind: string) => `[{ at: 350ms, ${kind}: counter, for: 100ms }]`;
    const starts = async (...given: [string, string?]) =>
      (await printed(...given)).filter((line) => line?.startsWith('starts'));
    expect(await starts(fault('kill'))).toEqual(['starts at 0', 'starts at 3']);
    expect(await starts(fault('crash'))).toEqual(['starts at 0', 'starts at 0']);
    expect(await starts(fault('crash'), '[sync]')).toEqual(['starts at 0', 'starts at 3']);
  });

  test('is stopped, is paused, and sees its clock jump', async () => {
    expect((await printed('[{ at: 350ms, stop: counter }]')).at(-1)).toBe('stopping');
    expect((await printed('[{ at: 150ms, pause: counter, for: 600ms }]')).at(-1)).toBe(
      'count 4 in second 0',
    );
    const jump = '[{ at: 150ms, clock-step: { nodes: counter, by: 60s } }]';
    expect((await printed(jump)).slice(1, 3)).toEqual([
      'count 1 in second 0',
      'count 2 in second 60',
    ]);
  });

  test('that lacks a library is refused before any run', async () => {
    const [library, needy] = [join(folder, 'libgone.so'), join(folder, 'needy')];
    cc('-shared', '-o', library, written('gone.c', 'int gone;'));
    cc('-o', needy, source('counter.c'), '-Wl,--no-as-needed', `-L${folder}`, '-lgone');
    rmSync(library);
    expect(await echo('', needy)).toMatchObject({
      code: 2,
      err: expect.stringMatching(/needs libgone\.so/),
    });
  });

  test('leaves no process behind when the driver is killed, even while it loops', async () => {
    const running = () =>
      readdirSync('/proc').filter((pid) => {
        try {
          return readFileSync(`/proc/${pid}/maps`, 'utf8').includes(looper);
        } catch {
          return false;
        }
      });
    const looper = join(folder, 'looper');
    copyFileSync(node, looper);
    const script = [
      '--import',
      './scripts/sources/register.mjs',
      'test/linux/run.ts',
      '--stdin',
      request,
      looper,
      'loop',
    ];
    const driver = spawn(process.execPath, script, { stdio: 'ignore' });
    await vi.waitFor(() => expect(running()).toHaveLength(1), { timeout: 100_000, interval: 200 });
    driver.kill('SIGKILL');
    await vi.waitFor(() => expect(running()).toEqual([]), { timeout: 20_000, interval: 200 });
  });
});

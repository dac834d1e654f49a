/** Interruptions find races between handlers, and leave right programs and their code alone. */
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { missingGo } from '../../../scripts/wasm/toolchains.ts';
import { readElf, type Elf } from '../../../sim/programs/linux/elf.ts';
import { hostBytes } from '../../../sim/programs/linux/files/host.ts';
import { instructionsOf } from '../../../sim/programs/linux/interruptions/decode.ts';
import { sitesIn, type Site } from '../../../sim/programs/linux/interruptions/sites.ts';
import { tracing } from '../../../sim/programs/linux/kernel.ts';
import { cli, temporaryFolder } from '../../cli/harness.ts';
import { maelstrom } from '../../maelstrom/harness.ts';
import { isSkipped, missingC } from './nodes.ts';

const folder = temporaryFolder();
const LOAD = '-w unique-ids --node-count 1 --concurrency 5 --rate 100 --time-limit 1';
const run = (file: string, flags: string) => maelstrom(join(folder, file), `${LOAD} ${flags}`);
const shell = (command: string) =>
  execFileSync('sh', ['-c', command], { cwd: folder, encoding: 'utf8', maxBuffer: 1 << 28 });
const addressesIn = (listing: string) =>
  (listing.match(/^ *[\da-f]+(?=:\t)/gm) ?? []).map((hex) => Number.parseInt(hex, 16));

describe.skipIf(isSkipped('threads', missingC ?? missingGo()))('interruptions (seed 1)', () => {
  beforeAll(() => {
    cpSync(join(import.meta.dirname, '../../linux/nodes'), folder, { recursive: true });
    shell('gcc -w -g -pthread threads.c -o c && strip c -o stripped && go build -o go threads.go');
    shell('cp c node');
  }, 120_000);

  test.each([
    ['c', 'gap', /pthread_mutex_\w+, in next \(threads\.c:19\), and n\d receives .*generate/],
    ['node', 'gap', /pthread_mutex_\w+, in next/],
    ['c', 'update', /in the middle of an update of memory, in next \(threads\.c:16\)/],
    ['go', 'gap', /in main\.next \(threads\.go:(?:19|20)\)/],
    ['threads.py', 'gap', /before it prints "giving"/],
  ])('%s %s is found, shrinks to one site and replays', async (file, variant, site) => {
    const { code, out } = await run(file, `--test-count 30 ${variant}`);
    expect([out, code]).toEqual([expect.stringMatching(site), 1]);
    expect(out.match(/interruptions: /g)).toHaveLength(1);
    const trace = /replay (\S+\.msgpack)/.exec(out)?.[1] as string;
    // Under a tracer the stepper answers no call alone, and that must not change the run.
    let traced = 0;
    tracing.onCall = () => void traced++;
    const replayed = await cli(['replay', trace]).finally(() => (tracing.onCall = null));
    expect([replayed.out, traced > 0]).toEqual([expect.stringContaining('the same run'), true]);
    expect(await run(file, `--machine mild ${variant}`)).toMatchObject({ code: 0 });
  });

  test('a failure that needs only the delay of a pause names no place of a race', async () => {
    const { code, out } = await run('c', '--test-count 30 deadline');
    expect([out, code]).toEqual([expect.stringContaining('only shift the timing'), 1]);
    expect(out).not.toContain('interruptions: ');
  });

  test.each(['c', 'go', 'threads.py'])('%s passes with its lock', async (file) => {
    const { code, out } = await run(file, '--test-count 5 right');
    expect([out, code]).toEqual([expect.not.stringContaining('warning'), 0]);
  });

  test.each([
    ['stripped', 'right', 'stripped'],
    ['c', 'patch', 'self-modifying'],
  ])('%s %s runs without traps, and the result says so', async (file, variant, why) => {
    const { code, out } = await run(file, `--test-count 3 ${variant}`);
    expect([out, code]).toEqual([expect.stringContaining(`because it is ${why}`), 0]);
  });

  test('a print with the time does not move a run', async () => {
    const latencies = async (variant: string) =>
      /Latencies.*/.exec((await run('c', `--rate 500 ${variant}`)).out)?.[0] ?? variant;
    expect(await latencies('print')).toBe(await latencies('right'));
  });

  test.each(['c', 'go'])('each site of %s is an instruction for objdump', (file) => {
    const starts = new Set(addressesIn(shell(`objdump -d --no-show-raw-insn ${file}`)));
    const sites = sitesIn(hostBytes(join(folder, file))) as Site[];
    expect(sites.length).toBeGreaterThan(5);
    expect(sites.filter(({ address }) => !starts.has(address))).toEqual([]);
  });

  test.each([
    ['go', 'main.next', 'go.etcd.io/raft.step', true],
    ['go', 'main.next', 'go/token.step', false],
    ['c', 'next', '_ZN12_GLOBAL__N_14stepEv', true],
  ])('%s with %s named %s has sites there: %s', (file, from, to, expected) => {
    const copy = to.replaceAll('/', '-');
    shell(`objcopy --redefine-sym ${from}=${to} ${file} ${copy}`);
    const sites = sitesIn(hostBytes(join(folder, copy))) as Site[];
    expect(sites.some(({ inFunction }) => inFunction.endsWith('step'))).toBe(expected);
  });

  const installed = ['/usr/bin/redis-server', '/usr/sbin/mariadbd', process.execPath];
  test.each(installed.filter(existsSync))('the decoder agrees with objdump on %s', (path) => {
    const [bytes, { segments }] = [
      readFileSync(path),
      readElf(hostBytes(realpathSync(path))) as Elf,
    ];
    const listing = shell(`objdump -d -j .text --no-show-raw-insn ${path} | head -n 60000`);
    let compared = 0;
    // Most have no symbols, so each straight piece of code stands for a function.
    for (const starts of listing.split(/\n\n|(?<=\t)(?:jmp|ret)/).map(addressesIn)) {
      const [from = 0, to = 0] = [starts[0], starts.at(-1)];
      const { address = 0, offset = 0 } = segments.findLast((one) => one.address <= from) ?? {};
      const ours = instructionsOf(
        bytes.subarray(from - address + offset, to - address + offset),
        from,
      );
      const theirs = new Set(starts);
      expect(ours.filter((one) => !theirs.has(one.address + one.length))).toEqual([]);
      compared += ours.length;
    }
    expect(compared).toBeGreaterThan(1000);
  });
});

/** What a test reports about calls that the model lacks, and randomness that makes no call. */
import { execFileSync, spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import type { Verdict } from '../../../sim/pipeline/index.ts';
import { cli, temporaryFolder } from '../../cli/harness.ts';
import { runAlone } from '../../linux/run-alone.ts';
import { isSkipped, missingC } from './nodes.ts';

const folder = temporaryFolder();
const source = (name: string): string => join(import.meta.dirname, '../../linux/nodes', name);
const CALLS = ['the system call inotify_init1', 'command 1025 of the system call fcntl'];
const LISTED = { calls: expect.arrayContaining(CALLS) };

async function run(settings: string, rest = ''): Promise<Verdict & { text: string }> {
  const file = join(folder, 'test.yaml');
  writeFileSync(file, `programs: { db: { run: ./refused, ${settings} } }\nduration: 20s\n${rest}`);
  const command = ['run', file, '--seed', '1', '--no-trace', '--no-html'];
  const { out, err } = await cli(command);
  const { verdict } = JSON.parse((await cli([...command, '--json'])).out) as { verdict: Verdict };
  return { ...verdict, text: (out + err).replaceAll(/\s+/g, ' ') };
}

describe.skipIf(isSkipped('refused calls', missingC))('a node that is refused calls', () => {
  beforeAll(() => void execFileSync('gcc', ['-o', join(folder, 'refused'), source('refused.c')]));

  test.each(['strict: true', 'faults: [{ at: 1s, kill: db }]'])(
    'passes with a list of them, under %s',
    async (rest) => {
      const { outcome, warnings, text } = await run('args: [runs]', rest);
      expect([outcome, warnings]).toMatchObject([
        'passed',
        [{ code: 'calls-refused', data: LISTED }],
      ]);
      for (const call of CALLS) expect(text).toContain(call);
    },
  );

  test.each([
    ['args: [exits]', '', 'not-simulated'],
    ['args: [never-stops]', 'faults: [{ at: 1s, stop: db }]', 'not-simulated'],
    ['args: [syncs]', '', 'not-simulated'],
    ['args: [runs], ready: { port: 80 }', '', 'not-started'],
    ['start: { args: [exits], ready: [{ port: 80 }] }', '', 'not-started'],
  ])('is inconclusive with %s, and all are named', async (settings, rest, code) => {
    const { outcome, reasons, text } = await run(settings, rest);
    expect([outcome, reasons]).toMatchObject(['inconclusive', [{ code }]]);
    for (const call of CALLS) expect(text).toContain(call);
  });

  test('is not blamed if it needs an absent call', async () => {
    const { reasons } = await run('args: [needs-absent]');
    expect(reasons).toMatchObject([{ data: { calls: ['the system call memfd_create'] } }]);
  });

  test('is blamed for its exit once the user has ruled the calls out', async () => {
    const { failures } = await run('args: [exits]', 'skip: [programs/nothing-refused]');
    expect(failures).toMatchObject([{ invariant: 'programs/no-uncaught-error' }]);
  });

  test('still violates a rule of safety, with a list of them', async () => {
    writeFileSync(join(folder, 'rules.mjs'), 'export const always = { wrong: () => false };\n');
    const { outcome, warnings, text } = await run('args: [runs]', 'always: ./rules.mjs');
    expect([outcome, warnings]).toMatchObject(['failed', [{ data: LISTED }]]);
    expect(text).toContain(CALLS[0]);
  });
});

const missingCpp =
  missingC ?? (spawnSync('g++', ['--version']).status === 0 ? null : 'apt-get install g++');

describe.skipIf(isSkipped('std::random_device', missingCpp))('std::random_device', () => {
  test.each(['-pie', '-static'])('follows the seed in a stripped %s executable', async (flag) => {
    const program = join(folder, `random${flag}`);
    execFileSync('g++', [flag, '-s', '-o', program, source('random-device.cc')]);
    const numbers = async (seed: number) => (await runAlone(program, { seed })).lines;
    const first = await numbers(1);
    expect(await numbers(1)).toEqual(first);
    expect(new Set([...first, ...(await numbers(2))]).size).toBe(4);
  });
});

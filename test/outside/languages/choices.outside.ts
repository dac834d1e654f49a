/** What Linux leaves open: a program that relies on the kind choice fails, and only for that. */
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { cli, temporaryFolder } from '../../cli/harness.ts';
import { isSkipped, missingC } from './nodes.ts';

const folder = temporaryFolder();
const trace = join(folder, 'run.msgpack');

function run(args: string[], fault: object | null, machine: unknown) {
  const programs = { node: { run: './choices', args, count: 2 } };
  const faults = fault === null ? [] : [{ at: '500ms', for: '500ms', ...fault }];
  const file = join(folder, 'choices.yaml');
  writeFileSync(file, JSON.stringify({ programs, faults, machine, duration: '4s' }));
  return cli(['run', file, '--seed', '1', '-o', trace, '--no-html']);
}

describe.skipIf(isSkipped('system calls', missingC))('the choices of the kernel (seed 1)', () => {
  beforeAll(() => {
    const source = join(import.meta.dirname, '../../linux/nodes/choices.c');
    execFileSync('gcc', ['-w', source, '-o', join(folder, 'choices')]);
  });

  test.each([
    ['folder', 'folder_order', null],
    ['uptime', 'boot_clocks', { crash: 'node-1' }],
    ['stream', 'short_writes', null],
    ['full', 'short_writes', { disk: { nodes: ['node-1', 'node-2'], problem: 'full' } }],
    ['waits', 'interrupted_waits', { pause: 'node-1' }],
  ])('%s: the wrong program needs %s', async (part, behaviour, fault) => {
    const machine = { [behaviour]: true };
    expect(await run([part, 'right'], fault, machine)).toMatchObject({ code: 0 });
    expect(await run([part, 'wrong'], fault, 'mild')).toMatchObject({ code: 0 });
    expect(await run([part, 'wrong'], fault, machine)).toMatchObject({ code: 1 });
    expect((await cli(['replay', trace])).out).toContain('the same run');
    const { out } = await cli(['shrink', trace, '-o', join(folder, 'shrunk.msgpack')]);
    expect(out).toMatch(new RegExp(`Needs +${behaviour}: node-`));
  });

  test('a kill keeps the monotonic clock', async () => {
    expect(await run(['uptime', 'right'], { kill: 'node-1' }, 'harsh')).toMatchObject({ code: 0 });
  });
});

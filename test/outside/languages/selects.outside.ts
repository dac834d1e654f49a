/** A busy `select` of Go lets other goroutines and the clock go on. */
import { execFileSync } from 'node:child_process';
import { copyFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { missingGo } from '../../../scripts/wasm/toolchains.ts';
import { hostBytes } from '../../../sim/programs/linux/files/host.ts';
import { goFunctionsIn } from '../../../sim/programs/linux/go-table.ts';
import { draw } from '../../../sim/programs/linux/kernel.ts';
import { temporaryFolder } from '../../cli/harness.ts';
import { runAlone } from '../../linux/run-alone.ts';
import { isSkipped, missingC } from './nodes.ts';

const folder = temporaryFolder();
const shell = (command: string): string =>
  execFileSync('sh', ['-c', command], { cwd: folder, encoding: 'utf8' });

describe.skipIf(isSkipped('selects', missingC ?? missingGo()))('a busy select (seed 1)', () => {
  beforeAll(() => {
    copyFileSync(join(import.meta.dirname, '../../linux/nodes/selects.go'), join(folder, 'a.go'));
    shell('go build -o plain a.go && strip plain -o stripped');
  }, 120_000);

  test.each([
    ['plain', 'several', '2'],
    ['plain', 'closed', '2'],
    ['plain', 'receive', '2'],
    ['plain', 'send', '2'],
    ['stripped', 'several', '1'],
  ])('%s %s with GOMAXPROCS=%s ends, always in the same round', async (file, loop, GOMAXPROCS) => {
    const run = () => runAlone(join(folder, file), { args: [loop], env: { GOMAXPROCS } });
    const first = await run();
    expect([first.lines, first.end]).toEqual([[expect.stringMatching(/^\d{5,} r/)], { code: 0 }]);
    expect(await run()).toEqual(first);
  });

  test('the functions of a stripped executable lie where nm finds them with symbols', () => {
    const functions = [...goFunctionsIn(hostBytes(join(folder, 'stripped')))];
    expect(functions.find(({ name }) => name() === 'main.several')?.start).toBe(
      Number.parseInt(shell('nm plain | grep "T main.several$"'), 16),
    );
  });

  test('a table of functions with a damaged header is read without an error', () => {
    const bytes = readFileSync(join(folder, 'stripped'));
    const header = bytes.indexOf('f1ffffff00000108', 'hex');
    const read = (at: number, length: number): Buffer => bytes.subarray(at, at + length);
    const names = () => Array.from(goFunctionsIn({ size: bytes.length, read }), (f) => f.name());
    const random = { state: 1 };
    expect(header).toBeGreaterThan(0);
    for (let i = 0; i < 200; i++) {
      const at = header + draw(random, 72);
      const original = bytes.readUInt8(at);
      bytes[at] = draw(random, 256);
      expect(names).not.toThrow();
      bytes[at] = original;
    }
  });
});

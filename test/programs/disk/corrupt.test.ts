/** The fault `corrupt`. */
import { expect, test } from 'vitest';
import { bytesOf, corrupted, filesOf, repaired } from '../../../sim/programs/machine/index.ts';
import { StoredDisk, withLayout, type Disk } from '../../../sim/programs/machine/index.ts';
import { Machine } from '../../../sim/programs/machine/clocks.ts';
import { runPrograms } from '../run-programs.ts';

const textOf = (disk: Disk) =>
  filesOf(disk)
    .map(([, { data }]) => bytesOf(data.cached.content, 0, 6).toString())
    .join();

test('it hits the written part of a preallocated file, and can be repaired once (seed 1)', () => {
  const bytes = Buffer.concat([Buffer.from('record')], 20_000);
  const stored = new StoredDisk(withLayout(new StoredDisk().disk, [{ path: '/data/log', bytes }]));
  const random = new Machine(1);
  const all = Array.from({ length: 20 }, () =>
    corrupted(stored, (bound) => random.random32() % bound),
  );
  for (const { disk } of all) {
    const whole = repaired(disk)?.disk as Disk;
    expect(textOf(disk)).not.toBe('record');
    expect([textOf(whole), repaired(whole)]).toEqual(['record', null]);
  }
  expect(new Set(all.map(({ losses }) => /cut|flipped/.exec(losses.join())?.[0]))).toEqual(
    new Set(['cut', 'flipped']),
  );
});

function restarted(check: string) {
  const one = `
    import fs from 'node:fs';
    if (fs.existsSync('/data/a')) {
      const isWhole = fs.readFileSync('/data/a', 'utf8') === 'record';
      ${check};
      console.log('serves', isWhole ? 'the record' : 'wrong data');
    } else fs.writeFileSync('/data/a', 'record');
    setInterval(() => {}, 1000);`;
  return runPrograms({ one }, { faults: [{ at: '1s', corrupt: 'one', for: '100ms' }] });
}

test('a program without a check serves wrong data', async () => {
  expect((await restarted('')).said).toEqual(['one: serves wrong data']);
});

test('a program may refuse the file, but not the repaired one', async () => {
  const { said, violation } = await restarted('if (!isWhole) process.exit(1)');
  expect([said.at(-1), violation]).toEqual(['one: serves the record', null]);
  expect((await restarted('process.exit(1)')).violation).toContain('exited with code 1');
});

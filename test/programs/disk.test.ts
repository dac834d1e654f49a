/** The simulated disk behaves like a Linux file system. */
import * as fc from 'fast-check';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect } from 'vitest';
import { play, type Step } from './disk-steps.ts';
import { runPrograms } from './run-programs.ts';
import { slow } from '../helpers/slow.ts';

const path = fc.constantFrom('/a', '/b', '/d', '/d/a', '/d/e', '/d/e/f', '/a/x');
const file = fc.constantFrom('#0', '#1');
const text = fc.constantFrom('', 'x', 'hello', 'many bytes');
const place = fc.constantFrom(0, 2, 7);
const flags = fc.constantFrom('r', 'r+', 'w', 'w+', 'wx', 'a', 'a+', 'ax', 0, 2, 65, 66, 577, 1089);
const isDeep = fc.record({ recursive: fc.boolean() });
const call = (name: string, ...given: fc.Arbitrary<string | number | object>[]) =>
  fc.tuple(fc.constant(name), ...given) as unknown as fc.Arbitrary<Step>;

const step = fc.oneof(
  call('writeFileSync', path, text),
  call('appendFileSync', path, text),
  call('readFileSync', path, fc.constant('latin1')),
  call('readFileSync', file, fc.constant('latin1')),
  call('openSync', path, flags),
  call('openSync', path, flags),
  call('writeSync', file, text),
  call('writeSync', file, text, place),
  call('readSync', file, fc.constant(0), fc.constant(4)),
  call('readSync', file, fc.constant(0), fc.constant(4), place),
  call('ftruncateSync', file, place),
  call('truncateSync', path, place),
  call('closeSync', file),
  call('mkdirSync', path),
  call('mkdirSync', path, isDeep),
  call('rmdirSync', path),
  call('rmSync', path, isDeep),
  call('unlinkSync', path),
  call('renameSync', path, path),
  call('linkSync', path, path),
  call('symlinkSync', fc.constantFrom('a', 'd', '../b', 'e/f'), path),
  call('readlinkSync', path),
  call('lstatSync', path),
  call('copyFileSync', path, path),
  call('readdirSync', path),
  call('statSync', path),
  call('existsSync', path),
  call('accessSync', path),
);

slow('sequences of calls give the same results as on a real disk', async () => {
  const all = fc.sample(fc.array(step, { minLength: 5, maxLength: 30 }), { numRuns: 300, seed: 7 });
  const steps = fileURLToPath(new URL('./disk-steps.ts', import.meta.url));
  const { said } = await runPrograms({
    one: `
      import fs from 'node:fs';
      import { play } from ${JSON.stringify(steps)};
      const all = JSON.parse(${JSON.stringify(JSON.stringify(all))});
      all.forEach((steps, i) => {
        fs.mkdirSync('/data/' + i);
        console.log(JSON.stringify(play(fs, '/data/' + i, steps)));
      });`,
  });
  const root = fs.mkdtempSync(join(tmpdir(), 'disk-'));
  try {
    all.forEach((one, i) => {
      const folder = join(root, String(i));
      fs.mkdirSync(folder);
      const real = play(fs, folder, one);
      const ours = JSON.parse(said[i]?.slice('one: '.length) ?? '[]') as string[];
      const at = real.findIndex((answer, n) => answer !== ours[n]);
      const before = one.slice(0, at + 1).map((given) => JSON.stringify(given));
      expect(at < 0 ? [] : [...before, ours[at]]).toEqual(at < 0 ? [] : [...before, real[at]]);
    });
  } finally {
    fs.rmSync(root, { recursive: true });
  }
});

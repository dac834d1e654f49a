/** Bundles are kept between starts, and made anew when a file of theirs has changed. */
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { kept } from '../../sim/programs/bundle-cache.ts';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'kept-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

test('what was made is found until its file changes or what is kept is damaged', async () => {
  // Nothing is kept of a file that was changed in this very millisecond.
  const clock = vi.spyOn(Date, 'now').mockReturnValue(Number.MAX_SAFE_INTEGER);
  onTestFinished(() => clock.mockRestore());
  const source = join(folder, 'source.ts');
  const cache = join(folder, 'cache');
  writeFileSync(source, 'one');
  let made = 0;
  const ask = () =>
    kept('a name', () => Promise.resolve({ value: ++made, files: [source] }), cache);
  expect([await ask(), await ask()]).toEqual([1, 1]);
  writeFileSync(source, 'longer');
  expect([await ask(), await ask()]).toEqual([2, 2]);
  const files = readdirSync(cache);
  expect(files).toHaveLength(1);
  writeFileSync(join(cache, files[0] ?? ''), '{"value":');
  expect([await ask(), await ask()]).toEqual([3, 3]);
});

test('without a folder to write to, everything is made each time', async () => {
  const closed = join(folder, 'file');
  writeFileSync(closed, '');
  let made = 0;
  const ask = () => kept('a name', () => Promise.resolve({ value: ++made, files: [] }), closed);
  expect([await ask(), await ask()]).toEqual([1, 2]);
});

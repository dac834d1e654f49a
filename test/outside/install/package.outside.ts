/** The tarball is well formed, and its types are those that releases have promised. */
import { expect, test } from 'vitest';
import { isSoak } from '../../helpers/amount.ts';
import { checkout, tarball, tool } from './project.ts';

test('publint finds nothing wrong with the tarball', async () => {
  expect(await checkout.run(`npx --no publint run --strict "${tarball}"`)).toContain('All good');
});

test.runIf(isSoak)('attw finds nothing wrong with its types', async () => {
  const flags = '--profile esm-only --no-definitely-typed --include-entrypoints protocols/raft';
  await checkout.run(`${tool('@arethetypeswrong/cli/dist/index.js')} "${tarball}" ${flags}`);
});

test('the pages of types are current', async () => {
  expect(await checkout.run('node scripts/tools/api.mjs --check')).toBe('');
});

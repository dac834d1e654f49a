/** A mutant that `schism mutants` has found is never left out: the search would have got worse. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { cli } from './harness.ts';

test('the listed bugs still exist, and none is marked as deep', async () => {
  const released = readFileSync(new URL('searched-mutants.txt', import.meta.url), 'utf8');
  const { out } = await cli(['list', 'mutants', '--json']);
  const listed = JSON.parse(out) as { name: string; deep?: true }[];
  const searched = new Set(listed.filter(({ deep }) => !deep).map(({ name }) => name));
  const ids = released.trim().split('\n');
  expect(ids.filter((id) => !searched.has(id))).toEqual([]);
});

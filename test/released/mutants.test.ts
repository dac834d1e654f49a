/** `schism mutants` passed with every mutant of 0.12.0, so none of them may be left out later. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { cli } from '../cli/harness.ts';

test('the bugs of 0.12.0 still exist, and none is marked as deep', async () => {
  const released = readFileSync(new URL('mutants-0.12.0.txt', import.meta.url), 'utf8');
  const { out } = await cli(['list', 'mutants', '--json']);
  const listed = JSON.parse(out) as { name: string; deep?: true }[];
  const searched = new Set(listed.filter(({ deep }) => !deep).map(({ name }) => name));
  const ids = released.trim().split('\n');
  expect(ids.filter((id) => !searched.has(id))).toEqual([]);
});

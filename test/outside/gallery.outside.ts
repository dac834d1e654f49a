/**
 * Searches of the gallery: each finds its fault from several seeds, and what it writes runs and
 * replays.
 */
import { expect, test } from 'vitest';
import { cli, temporaryFolder } from '../cli/harness.ts';

const out = temporaryFolder();

const faults = [
  ['mqtt', 'always/a-message-is-sent-until-the-broker-has-it'],
  ['expired-lock', 'always/a-lock-has-not-expired-when-it-is-handed-out'],
  ['lock-on-disk', 'always/at-most-one-worker-holds-the-lock'],
  ['liferaft', 'always/at-most-one-server-leads-in-a-term'],
] as const;
const searches = faults.flatMap(([name, rule]) => [1, 2, 3].map((seed) => ({ name, rule, seed })));

test.each(searches)('a search of $name finds its fault from seed $seed', async (search) => {
  const { name, rule, seed } = search;
  const args = ['search', `scenarios/programs/${name}.yaml`, '--seed', String(seed), '-o'];
  const searched = await cli([...args, `${out}/`]);
  expect(searched.out).toContain(`${rule} violated at event`);
  expect(searched.code).toBe(1);
  const found = `${out}/${name}-${seed}`;
  const run = await cli([`${found}.yaml`, '--no-trace']);
  expect(run.out).toContain(`✓ passed: ${rule} is violated, as the scenario expects`);
  const replayed = await cli(['replay', `${found}.msgpack`]);
  expect(replayed.out).toContain('✓ the same run');
});

/**
 * Searches of the gallery: each finds its fault from several seeds, and what it writes runs and
 * replays.
 */
import { expect, test } from 'vitest';
import { always } from '../../scenarios/programs/lock/rules.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { amount, isSoak } from '../helpers/amount.ts';
import { briefSearch } from './brief-search.ts';
import { firstFailure } from './first-failure.ts';

const out = temporaryFolder();

const faults = [
  ['mqtt', 'always/a-message-is-sent-until-the-broker-has-it'],
  ['expired-lock', 'always/a-lock-has-not-expired-when-it-is-handed-out'],
  ['lock-on-disk', 'always/at-most-one-worker-holds-the-lock'],
  ['liferaft', 'always/at-most-one-server-leads-in-a-term'],
] as const;
const seeds = amount([1], [1, 2, 3]);
const searches = faults.flatMap(([name, rule]) => seeds.map((seed) => ({ name, rule, seed })));

async function wholeSearch(file: string, seed: number, folder: string): Promise<string> {
  const searched = await cli(['search', file, '--seed', String(seed), '-o', `${folder}/`]);
  expect(searched.code).toBe(1);
  return searched.out;
}

test.each(searches)('a search of $name finds its fault from seed $seed', async (search) => {
  const { name, rule, seed } = search;
  // The others cover the command line and a whole shrink.
  const searchOf = !isSoak && name === 'mqtt' ? briefSearch : wholeSearch;
  const report = await searchOf(`scenarios/programs/${name}.yaml`, seed, out);
  expect(report).toContain(`✗ ${rule}: `);
  const found = `${out}/${name}-${seed}`;
  const run = await cli([`${found}.yaml`, '--no-trace']);
  // A search with a fault model saves a timeline, which has no `expect`.
  if (name === 'mqtt')
    expect(run).toMatchObject({ code: 1, out: expect.stringContaining(`✗ ${rule}: `) });
  else expect(run.out).toContain(`✓ passed: ${rule} is violated, as the scenario expects`);
  const replayed = await cli(['replay', `${found}.msgpack`]);
  expect(replayed.out).toContain('the same run');
});

test.each(['crash', 'pause', 'clock'] as const)('%s alone gives two holders', async (fault) => {
  const env = { REDIS: 'redis-1,redis-2,redis-3' };
  const worker = { run: '../../scenarios/programs/lock/worker.ts', count: 2, env };
  const programs = { redis: { run: 'redis', count: 3 }, worker };
  const found = firstFailure(
    { programs, always, faults: [fault], runs: 3000 },
    import.meta.filename,
  );
  expect(await found).toContain('worker-1 and worker-2 hold the lock');
});

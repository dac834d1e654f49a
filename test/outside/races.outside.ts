/** The harness of `npm run bench -- races`. */
import { expect, test } from 'vitest';
import { racesBench } from '../bench/races/index.ts';
import { native } from '../bench/races/native.ts';
import { pairs, type Pair } from '../bench/races/pairs.ts';
import { simulated } from '../bench/races/simulated.ts';

/** Any kill loses its state, so no test has to hit a short window in real time. */
const seats = { ...(pairs.find(({ file }) => file === 'seats.rs') as Pair), needsKills: true };

test('real kills lose what is in memory, and do not damage the right store', async () => {
  const pair = pairs.find(({ file }) => file === 'blobs.c') as Pair;
  expect(await native(seats, 'right', 30)).toMatchObject({ failure: 'duplicate' });
  expect(await native(pair, 'right', 0.3)).toMatchObject({ failure: null });
}, 120_000);

test('the right store passes a search', async () => {
  const { goals } = await racesBench({ only: 'blobs', columns: 'right', runs: 12, seed: '1' });
  expect(goals).toMatchObject([{ measured: 0, goal: { atMost: 0 } }]);
}, 120_000);

test('a search names the symptom: a kill loses the seats, which are only in memory', () => {
  expect(simulated(seats, 'right', { seed: '1', runs: 100 }).failure).toBe('duplicate');
}, 120_000);

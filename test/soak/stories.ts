/** Checks many stories of runs with random faults against an independent observer. */
import { assertTrueStories } from '../helpers/true-story.ts';
import type { Soak } from './soak.ts';

const BATCH = 100;

export const stories: Soak = {
  what: 'stories of clean Raft under random faults, each sentence of them true',
  amount: 20_000,
  parts: (amount) => Math.ceil(amount / BATCH),
  run(index, amount) {
    const numRuns = Math.min(BATCH, amount - index * BATCH);
    assertTrueStories(72 + index, numRuns);
    return { done: numRuns };
  },
};

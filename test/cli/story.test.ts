/** Checks every sentence of a story against an independent observer of faults and states. */
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect } from 'vitest';
import { catalogue } from '../../sim/load/registry/index.ts';
import { subjectOf } from '../../sim/load/run/index.ts';
import { PATTERNS } from '../helpers/claims.ts';
import { checkStory, storyIsTrue } from '../helpers/true-story.ts';
import { slow } from '../helpers/slow.ts';

slow('the story of random faults matches what happened (seed 71)', () => {
  const unused = new Set(Object.values(PATTERNS));
  fc.assert(storyIsTrue(unused), { seed: 71, numRuns: 15 });
  // Random faults seldom make a node drop entries.
  const file = 'scenarios/split-brain.yaml';
  checkStory(subjectOf(readFileSync(file, 'utf8'), file, catalogue).prepare('42'), unused);
  expect([...unused], 'patterns of helpers/claims.ts that no story matches').toEqual([]);
});

/** Checks every sentence of a story against an independent observer of faults and states. */
import * as fc from 'fast-check';
import { test } from 'vitest';
import { toldTruly } from '../helpers/told-truly.ts';

test('the story of random faults matches what happened (seed 71)', () => {
  fc.assert(toldTruly(), { seed: 71, numRuns: 15 });
});

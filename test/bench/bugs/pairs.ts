/** All pairs of the benchmark. They are model-written, after kinds of bugs that are well known. */
import { connections } from './connections/pairs.ts';
import { coordination } from './coordination/pairs.ts';
import { outages } from './outages/pairs.ts';
import type { Pair } from './pair.ts';
import { requests } from './requests/pairs.ts';
import { storage } from './storage/pairs.ts';

export const pairs: readonly Pair[] = [
  ...requests,
  ...storage,
  ...coordination,
  ...connections,
  ...outages,
];

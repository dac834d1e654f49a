/** The advice about histories that leave a doubt. */
import { eventualCounter, readAgain } from '../examples/histories.ts';
import { gone, type Advice } from './row.ts';

export const ofHistories: Advice = {
  'eventual-updates-lost': [gone('with every update kept', eventualCounter('sums[key] += by'))],
  'history-read-without-value': [gone('with a call that returns the sum', readAgain('1'))],
};

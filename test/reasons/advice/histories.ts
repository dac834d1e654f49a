/** The advice about histories that leave a doubt. */
import { readAgain } from '../examples/histories.ts';
import { gone, type Advice } from './row.ts';

export const ofHistories: Advice = {
  'history-read-without-value': [gone('with a call that returns the sum', readAgain('1'))],
};

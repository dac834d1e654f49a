/** One rule for each symptom, so that the id of a violation names it. */
import type { Rule, Rules } from '../../../sim/api/programs.ts';
import type { Symptom } from './workload.ts';

const never =
  (bad: Symptom): Rule =>
  ({ load = [] }) =>
    load.every(({ symptom }) => symptom !== bad);

export const always: Rules = {
  'no-duplicate': never('duplicate'),
  'no-damaged': never('damaged'),
  'no-hang': never('hang'),
};

export const sometimes: Rules = {
  'most rounds are answered': ({ load = [] }) => load.some(({ answered }) => Number(answered) > 6),
};

/** A module of rules for programs. */
import type { Rules } from 'schism/programs';

export const always: Rules = {
  'one holder': ({ worker = [] }) => worker.filter(({ holding }) => holding).length <= 1,
};

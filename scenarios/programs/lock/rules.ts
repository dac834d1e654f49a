/** The lock's invariant: mutual exclusion. */
import type { Rules } from 'schism/programs';

export const always: Rules = {
  'at most one worker holds the lock': ({ worker = [] }) => {
    const holders = worker.filter(({ holding }) => holding === true).map(({ id }) => id);
    return holders.length < 2 || `${holders.join(' and ')} hold the lock`;
  },
};

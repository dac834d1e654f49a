/** The invariant that a newly acquired lock is still valid. */
import type { Rules } from 'schism/programs';

export const always: Rules = {
  'a lock has not expired when it is handed out': ({ worker = [] }) => {
    const late = worker.find(({ goodForMs }) => Number(goodForMs) <= 0);
    return late === undefined || `${late.id} gets a lock that is good for ${late['goodForMs']} ms`;
  },
};

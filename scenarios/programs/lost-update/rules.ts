/** The shop's invariant. */
import type { Rules } from 'schism/programs';

export const always: Rules = {
  'no ticket is sold twice': ({ worker = [] }) => {
    const sold = worker.flatMap(({ tickets = [] }) => tickets as number[]);
    const twice = sold.find((ticket, index) => sold.indexOf(ticket) !== index);
    return twice === undefined || `ticket ${twice} is sold twice`;
  },
};

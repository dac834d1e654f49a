/** The invariant of the invoice counter. */
import type { Rules } from 'schism/programs';

export const always: Rules = {
  'no invoice number is used twice': ({ app = [] }) => {
    const number = app[0]?.['usedTwice'];
    return typeof number !== 'number' || `invoice ${number} is issued twice`;
  },
};

/** A number that a server has confirmed is never given out again, unless a write was lost. */
import type { Rules } from 'schism/programs';

export const always: Rules = {
  'no number is confirmed twice': ({ app = [] }) => {
    const all = app.flatMap(({ booked = [] }) => booked as number[]);
    const twice = all.find((number, i) => all.indexOf(number) < i);
    return twice === undefined || `number ${twice} is confirmed twice`;
  },
};

/** Without this, a cluster that confirms nothing would pass. */
export const sometimes: Rules = {
  'several numbers are confirmed': ({ app = [] }) =>
    app.some(({ booked = [] }) => (booked as number[]).length > 1),
};

/** The rule of the program's scenario. */
import type { Rules } from 'schism/programs';

export const always: Rules = {
  'its assumptions hold': ({ db = [] }) => {
    const broken = db.map((member) => member['broken']).find(Boolean);
    return broken === undefined || `it assumed: ${JSON.stringify(broken)}`;
  },
};

/** `consensus/voting` must blame no safe variant of Paxos or PBFT. */
import { safeVariants, tryValues } from '../classes/voting/variants.ts';
import type { Soak } from './soak.ts';

const variants = Object.entries(safeVariants);
/** A part is one property. Each variant gets the seeds 1, 2 and so on. */
const VALUES = 200;

export const voting: Soak = {
  what: 'values of properties, shared among the safe variants',
  amount: 1000 * variants.length,
  parts: (amount) => Math.ceil(amount / VALUES),
  run(index) {
    const [name, scenario] = variants[index % variants.length] as (typeof variants)[number];
    const { violation } = tryValues(scenario, VALUES, Math.floor(index / variants.length) + 1);
    const alarms = violation ? [`${name}: ${violation.invariant}: ${violation.message}`] : [];
    return { done: VALUES, alarms };
  },
};

/** A right rule that is cheap to evaluate, so that the cost of its audit shows. */
import type { NodeRules } from '../../sim/rules/index.ts';

export const always: NodeRules = {
  'one leader in a term': (nodes) => {
    const terms = nodes.filter(({ role }) => role === 'leader').map(({ epoch }) => epoch);
    return new Set(terms).size === terms.length;
  },
};

/** Ranges under a directory that Raft replicates, with the rules to override. */
import { raft } from '../../raft/index.ts';
import { rangePartitioning as rangesOver, type RangePartitioning } from './index.ts';
import { rules as paperRules, type RangeRules } from './rules.ts';
import { erase } from '../../../sim/engine/index.ts';

export { paperRules, type RangeRules };

/** The protocol with these rules, over the Raft of the paper. */
export function rangePartitioning(rules: RangeRules = paperRules): RangePartitioning {
  return rangesOver(erase(raft()), rules);
}

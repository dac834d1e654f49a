/** Ranges under a directory that Raft replicates, with the rules to override. */
import { raft } from '../../../protocols/raft/index.ts';
import {
  rangePartitioning as rangesOver,
  type RangePartitioning,
} from '../../../protocols/partitioning/ranges/index.ts';
import {
  rules as paperRules,
  type RangeRules,
} from '../../../protocols/partitioning/ranges/rules.ts';
import { erase } from '../../engine/index.ts';

export { paperRules, type RangeRules };

/** The protocol with these rules, over the Raft of the paper. */
export function rangePartitioning(rules: RangeRules = paperRules): RangePartitioning {
  return rangesOver(erase(raft()), rules);
}

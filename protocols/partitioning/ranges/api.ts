/** Range partitioning with a Raft-replicated directory, and its overridable rules. */
import { notingIgnoredRules } from '../../common/index.ts';
import { raft } from '../../raft/index.ts';
import { rangePartitioning as rangesOver, type RangePartitioning } from './index.ts';
import { paperRules, switchedSteps, type AllRules } from './switches.ts';
import { erase } from '../../../sim/engine/index.ts';

export { paperRules };

/** The rules that a caller passes. Those that it leaves out are `paperRules`. */
export type RangeRules = Partial<AllRules>;

/** The protocol with these rules, on top of unmodified Raft. */
export function rangePartitioning(rules: RangeRules = paperRules): RangePartitioning {
  const all = { ...paperRules, ...rules };
  const protocol = rangesOver(erase(raft()), all, switchedSteps(all));
  return notingIgnoredRules(protocol, rules, paperRules);
}

/** Two-phase commit and its overridable rules. */
import type { CommitProtocol } from './index.ts';
import { switchedTwoPhase, twoPhaseRules as paperRules, type AllRules } from './switches.ts';
import { notingIgnoredRules } from '../../common/index.ts';

export { paperRules };

/** The rules that a caller passes. Those that it leaves out are `paperRules`. */
export type CommitRules = Partial<AllRules>;

/** Builds the protocol from a set of rules, by default the paper's. */
export function twoPhaseCommit(rules: CommitRules = paperRules): CommitProtocol {
  const protocol = switchedTwoPhase({ ...paperRules, ...rules });
  return notingIgnoredRules(protocol, rules, paperRules);
}

/** Three-phase commit and its overridable rules. */
import type { CommitRules } from './api.ts';
import { threePhaseCommit as build, type CommitProtocol } from './index.ts';
import { threePhaseRules as paperRules } from './rules.ts';

export { paperRules, type CommitRules };

/** Builds the protocol from a set of rules, by default the paper's. */
export function threePhaseCommit(rules: CommitRules = paperRules): CommitProtocol {
  return build({ ...paperRules, ...rules });
}

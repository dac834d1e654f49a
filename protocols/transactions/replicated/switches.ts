/** The exported rules whose other values are only bugs, and the wrong code that each selects. */
import type { AnyProtocol } from '../../../sim/engine/index.ts';
import { withSwitches, type Bugs, type RulesOf } from '../../common/index.ts';
import { commitOverGroups, type Replicated } from './index.ts';
import { releaseOther } from './recovery.ts';
import { replicatedRules as rightRules } from './rules.ts';
import type { Steps } from './context.ts';
import { steps } from './steps.ts';

const switchRules = {
  /**
   * To abort another transaction, first write the abort into its record, because its coordinator
   * may be about to commit (Gray and Lamport 2006, §4: the outcome is what the acceptors choose).
   */
  recoveryDecides: true,
};

/** The rules of the correct protocol. Replace one to see what depends on it. */
export const paperRules = { ...rightRules, ...switchRules };

export type AllRules = RulesOf<typeof paperRules>;

const bugs: Bugs<typeof switchRules, Steps> = {
  recoveryDecides: () => ({
    abortOther: (context, blocked) => releaseOther(context, blocked, null),
  }),
};

export function switchedCommit(inner: AnyProtocol, rules: AllRules): Replicated {
  return commitOverGroups(inner, rules, withSwitches(steps, switchRules, bugs, rules));
}

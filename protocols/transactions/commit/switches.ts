/** The exported rules whose other values are only bugs, and the wrong code that each selects. */
import { withSwitches, type Bugs, type RulesOf } from '../../common/index.ts';
import { release } from '../locking/locks.ts';
import { announce } from './coordinator.ts';
import { threePhaseCommit, twoPhaseCommit, type CommitProtocol } from './index.ts';
import type { Replaceable } from './rules.ts';
import { replaceable } from './replaceable.ts';
import * as right from './rules.ts';

const switchRules = {
  /** BHG §3.3: write locks are kept until the transaction has ended. */
  locksLastUntilTheEnd: true,

  /** GL §3.1: the coordinator persists the decision before it announces it. */
  decisionWaitsForDisk: true,
};

/** The rules of the correct protocol. Replace one to see what depends on it. */
export const twoPhaseRules = { ...right.twoPhaseRules, ...switchRules };

export type AllRules = RulesOf<typeof twoPhaseRules>;

/** The rules of the correct protocol. Replace one to see what depends on it. */
export const threePhaseRules: AllRules = { ...right.threePhaseRules, ...switchRules };

const bugs: Bugs<typeof switchRules, Replaceable> = {
  locksLastUntilTheEnd: () => ({ releaseAtVote: release }),
  decisionWaitsForDisk: (next) => ({
    decide(rules, state, transaction, effects) {
      next.decide(rules, state, transaction, effects);
      announce(rules, state, transaction, effects);
    },
  }),
};

export function switchedTwoPhase(rules: AllRules): CommitProtocol {
  return twoPhaseCommit(rules, withSwitches(replaceable, switchRules, bugs, rules));
}

export function switchedThreePhase(rules: AllRules): CommitProtocol {
  return threePhaseCommit(rules, withSwitches(replaceable, switchRules, bugs, rules));
}

/** The rule of locks, for one vote. */
import { isSameChoice, NIL, type Choice, type LockFields } from './fields.ts';
import type { Lock } from './holder.ts';

/** The replicas that have voted for one value in one view. `phase` is that of the first vote. */
export interface Backing extends Choice {
  readonly voters: readonly number[];
}

export interface Evidence {
  /** The observation of the voter after its vote. */
  readonly fields: LockFields;
  /** The earlier votes of the run. */
  readonly backings: readonly Backing[];
  /** The replicas that count as voters for every value. */
  readonly unknown: readonly number[];
}

/** `unsure`: `parents` does not reach far enough to tell. */
export type Ruling = 'allowed' | 'forbidden' | 'unsure';

export function isBoundBy(lock: Lock, vote: Choice): boolean {
  return vote.height === lock.height && vote.view > lock.view;
}

/**
 * A proof counts if a quorum has in fact cast its votes. So the rule does not depend on what the
 * replica has made of the proposal's proof, which may be the bug.
 */
export function rulingOn(vote: Choice, lock: Lock, evidence: Evidence): Ruling {
  const { fields, backings, unknown } = evidence;
  const branch = fields.branchOf(vote);
  if (vote.key === NIL || branch.includes(lock.key)) return 'allowed';
  const quorum = fields.quorum();
  if (unknown.length >= quorum) return 'allowed';
  const quorums = backings.filter(
    ({ height, voters }) =>
      height === lock.height && new Set([...voters, ...unknown]).size >= quorum,
  );
  const isProof = ({ view, key }: Choice): boolean =>
    view >= lock.view && view < vote.view && branch.includes(key);
  // No lock binds a vote of a later phase, such as a precommit, which follows a quorum in its view.
  const isEarlierPhase = (one: Choice): boolean =>
    isSameChoice(one, vote) && one.phase !== vote.phase;
  if (quorums.some((one) => isProof(one) || isEarlierPhase(one))) return 'allowed';
  if (lock.height === null) {
    return branch.some((key) => lock.branch.includes(key)) ? 'forbidden' : 'unsure';
  }
  // Some versions of Tendermint unlock after any later quorum against the lock, even one for nil.
  const hasUnlocked = !isSameChoice(fields.lock(), lock);
  const isAgainst = ({ view, key }: Choice): boolean => view > lock.view && key !== lock.key;
  return hasUnlocked && quorums.some(isAgainst) ? 'allowed' : 'forbidden';
}

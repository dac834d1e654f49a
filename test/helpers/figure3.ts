/** The five invariants of the shipped Raft, one by one. */
import { figure3 } from '../../protocols/raft/invariants/index.ts';
import type { Invariant } from '../../sim/engine/index.ts';

const named = (name: string) => figure3.find(({ id }) => id === `raft/${name}`) as Invariant;

export const electionSafety = named('election-safety');
export const leaderAppendOnly = named('leader-append-only');
export const logMatching = named('log-matching');
export const leaderCompleteness = named('leader-completeness');
export const stateMachineSafety = named('state-machine-safety');

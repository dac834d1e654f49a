/** The five safety properties of Raft, in the order of Figure 3 of the extended paper. */
import { electionSafety } from './election-safety.ts';
import { leaderAppendOnly } from './leader-append-only.ts';
import { leaderCompleteness } from './leader-completeness.ts';
import { logMatching } from './log-matching.ts';
import type { Property } from './server.ts';
import { stateMachineSafety } from './state-machine-safety.ts';

export const raftProperties: readonly Property[] = [
  electionSafety,
  leaderAppendOnly,
  logMatching,
  leaderCompleteness,
  stateMachineSafety,
];

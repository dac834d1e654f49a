/** Raft and its overridable rules. */
export { raft } from './index.ts';
export { paperRules, type GivenRules as RaftRules } from './rules.ts';
export type { RaftState } from './state.ts';

/** Raft, with the rules to override. */
export { raft } from './index.ts';
export { paperRules, type RaftRules } from './rules.ts';

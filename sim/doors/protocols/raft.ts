/** Raft, with the rules to override. */
export { raft } from '../../../protocols/raft/index.ts';
export { paperRules, type RaftRules } from '../../../protocols/raft/rules.ts';

/** Multi-Paxos, with the rules to override. */
export { multiPaxos } from './index.ts';
export { paperRules, type MultiPaxosRules } from './rules.ts';

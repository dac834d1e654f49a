/** Multi-Paxos, with the rules to override. */
export { multiPaxos } from '../../../protocols/multi-paxos/index.ts';
export { paperRules, type MultiPaxosRules } from '../../../protocols/multi-paxos/rules.ts';

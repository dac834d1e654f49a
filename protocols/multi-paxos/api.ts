/** Multi-Paxos and its overridable rules. */
export { multiPaxos } from './index.ts';
export { paperRules, type GivenRules as MultiPaxosRules } from './rules.ts';
export type { MultiPaxosState } from './state.ts';

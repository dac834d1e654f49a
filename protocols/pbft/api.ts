/** PBFT and its overridable rules. */
export { pbft } from './index.ts';
export { paperRules, type GivenRules as PbftRules } from './rules.ts';
export type { PbftState } from './state.ts';

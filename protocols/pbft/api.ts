/** PBFT and its overridable rules. */
export { pbft } from './index.ts';
export { paperRules, type PbftRules } from './rules.ts';

/** PBFT, with the rules to override. */
export { pbft } from './index.ts';
export { paperRules, type PbftRules } from './rules.ts';

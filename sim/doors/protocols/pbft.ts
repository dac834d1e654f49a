/** PBFT, with the rules to override. */
export { pbft } from '../../../protocols/pbft/index.ts';
export { paperRules, type PbftRules } from '../../../protocols/pbft/rules.ts';

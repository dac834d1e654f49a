/** The ABD register, with the rules to override. */
export { quorumRegister } from './index.ts';
export { paperRules, type RegisterRules } from './rules.ts';

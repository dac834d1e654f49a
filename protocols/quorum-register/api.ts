/** The ABD register and its overridable rules. */
export { quorumRegister } from './index.ts';
export { paperRules, type RegisterRules } from './rules.ts';

/** The ABD register, with the rules to override. */
export { quorumRegister } from '../../../protocols/quorum-register/index.ts';
export { paperRules, type RegisterRules } from '../../../protocols/quorum-register/rules.ts';

/** The two generals, with the rules to override. */
export { twoGenerals, paperRules, type GeneralsRules } from './index.ts';

/** The two generals and their overridable rules. */
export { twoGenerals, paperRules, type GeneralsRules } from './index.ts';

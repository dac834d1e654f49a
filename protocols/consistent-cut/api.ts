/** Consistent cuts, with the rules to override. */
export { consistentCut, paperRules, type CutRules } from './index.ts';

/** Unique ids, with the rules to override. */
export { uniqueIds, paperRules, type IdRules } from './index.ts';

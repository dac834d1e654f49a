/** Percolator, with the rules to override. */
export { percolator } from './index.ts';
export { paperRules, type PercolatorRules } from './rules.ts';

/** Percolator and its overridable rules. */
export { percolator } from './index.ts';
export { paperRules, type PercolatorRules } from './rules.ts';

/** Percolator, with the rules to override. */
export { percolator } from '../../../protocols/transactions/percolator/index.ts';
export {
  paperRules,
  type PercolatorRules,
} from '../../../protocols/transactions/percolator/rules.ts';

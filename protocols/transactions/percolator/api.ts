/** Percolator and its overridable rules. */
import { percolator as build, type Percolator } from './index.ts';
import { paperRules, type PercolatorRules as AllRules } from './rules.ts';
import { notingIgnoredRules } from '../../common/index.ts';

export { paperRules };

/** The rules that a caller passes. Those that it leaves out are `paperRules`. */
export type PercolatorRules = Partial<AllRules>;

/** Builds the protocol from a set of rules, by default the paper's. */
export function percolator(rules: PercolatorRules = paperRules): Percolator {
  const protocol = build({ ...paperRules, ...rules });
  return notingIgnoredRules(protocol, rules, paperRules);
}

/** Chain replication and its overridable rules. */
import { notingIgnoredRules } from '../common/index.ts';
import { chainReplication as fromAllRules, type ChainReplication } from './index.ts';
import { paperRules, type ChainRules as AllRules } from './rules.ts';

export { paperRules };

/** The rules that a caller passes. Those that it leaves out are `paperRules`. */
export type ChainRules = Partial<AllRules>;

/** Builds the protocol from a set of rules, by default the paper's. */
export function chainReplication(rules: ChainRules = paperRules): ChainReplication {
  const protocol = fromAllRules({ ...paperRules, ...rules });
  return notingIgnoredRules(protocol, rules, paperRules);
}

/** Sagas and their overridable rules. */
import { saga as build, type Saga } from './index.ts';
import { paperRules, type SagaRules as AllRules } from './rules.ts';
import { notingIgnoredRules } from '../../common/index.ts';

export { paperRules };

/** The rules that a caller passes. Those that it leaves out are `paperRules`. */
export type SagaRules = Partial<AllRules>;

/** Builds the protocol from a set of rules, by default the paper's. */
export function saga(rules: SagaRules = paperRules): Saga {
  const protocol = build({ ...paperRules, ...rules });
  return notingIgnoredRules(protocol, rules, paperRules);
}

/** The ABD register and its overridable rules. */
import { notingIgnoredRules } from '../common/index.ts';
import type { QuorumRegister } from './index.ts';
import { paperRules, switchedRegister, type AllRules } from './switches.ts';

export { paperRules };

/** The rules that a caller passes. Those that it leaves out are `paperRules`. */
export type RegisterRules = Partial<AllRules>;

/** Builds the protocol from a set of rules, by default the papers'. */
export function quorumRegister(rules: RegisterRules = paperRules): QuorumRegister {
  const protocol = switchedRegister({ ...paperRules, ...rules });
  return notingIgnoredRules(protocol, rules, paperRules);
}

/** The exported rules, which include the switches, and the protocol that honours them. */
import { notingIgnoredRules, withSwitches, type RulesOf } from '../../common/index.ts';
import { pbft as build, type Pbft } from '../index.ts';
import type { NewView, ViewChange } from '../messages.ts';
import { paperRules as rightRules } from '../rules.ts';
import { steps, type Steps } from '../steps.ts';
import { bugs } from './switch-bugs.ts';
import { switchRules } from './switch-rules.ts';

/** The rules of the correct protocol. Replace one to see what depends on it. */
export const paperRules = {
  ...rightRules,
  ...switchRules,

  /** §4.4: whether a VIEW-CHANGE is checked, certificate by certificate. */
  checksViewChange: (_message: ViewChange): boolean => true,

  /** §4.4: whether a backup recomputes O before it accepts a NEW-VIEW. */
  checksNewView: (_message: NewView): boolean => true,
};

/** The rules that a caller passes. Those that it leaves out are the paper's. */
export type GivenRules = Partial<RulesOf<typeof paperRules>>;

/** Builds the protocol from a set of rules, by default the paper's. */
export function pbft(given: GivenRules = paperRules): Pbft {
  const rules = { ...paperRules, ...given };
  const protocol = build(
    rules,
    withSwitches(skippingChecks(steps, rules), switchRules, bugs, rules),
  );
  return notingIgnoredRules(protocol, given, paperRules);
}

/** A message that is not checked counts as valid. */
function skippingChecks(
  next: Steps,
  { checksViewChange, checksNewView }: Required<GivenRules>,
): Steps {
  return {
    ...next,
    isViewChangeValid: (rules, state, message, effects) =>
      !checksViewChange(message) || next.isViewChangeValid(rules, state, message, effects),
    isNewViewValid: (rules, state, message, effects) =>
      !checksNewView(message) || next.isNewViewValid(rules, state, message, effects),
  };
}

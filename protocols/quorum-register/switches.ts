/** The exported rules whose other values are only bugs, and the wrong code that each selects. */
import { withSwitches, type Bugs, type RulesOf } from '../common/index.ts';
import { quorumRegister, type QuorumRegister } from './index.ts';
import { paperRules as rightRules } from './rules.ts';
import { versionOf } from './state.ts';

const switchRules = {
  /** LS §4: a replica acknowledges every propagation, even of a version that is not new to it. */
  acknowledgesKnownVersion: true,
};

/** The rules of the correct protocol. Replace one to see what depends on it. */
export const paperRules = { ...rightRules, ...switchRules };

export type AllRules = RulesOf<typeof paperRules>;

export function switchedRegister(rules: AllRules): QuorumRegister {
  const bugs: Bugs<typeof switchRules, QuorumRegister['onMessage']> = {
    acknowledgesKnownVersion: (next) => ({
      Propagate(state, from, message, effects) {
        const isNew = rules.replicaTakes(versionOf(state, message.key), message.version);
        if (isNew) next.Propagate(state, from, message, effects);
      },
    }),
  };
  const right = quorumRegister(rules);
  return { ...right, onMessage: withSwitches(right.onMessage, switchRules, bugs, rules) };
}

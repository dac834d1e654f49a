/**
 * Raft and its rules as the package exports them, with the rule whose other value is only a bug.
 * No handler reads it: its wrong value wraps a handler.
 */
import { notingIgnoredRules, overrideEffects, withSwitches } from '../../common/index.ts';
import type { Bugs, RulesOf } from '../../common/index.ts';
import { raft as build, type Raft } from '../index.ts';
import { paperRules as rightRules, type RaftRules } from '../rules.ts';
import { noteTruncation } from '../storage.ts';

const switchRules = {
  /**
   * Figure 2, persistent state: with asynchronous writes, even old entries are acknowledged only
   * once the term is durable. After a restart, an earlier leader could otherwise replace them.
   */
  waitsForTerm: true,
};

/** The rules of the correct protocol. Replace one to see what depends on it. */
export const paperRules = {
  ...rightRules,
  ...switchRules,
};

/** The rules that a caller passes. Those that it leaves out are the paper's. */
export type GivenRules = Partial<RulesOf<typeof paperRules>>;

/** Builds the protocol from a set of rules, by default the paper's. */
export function raft(given: GivenRules = paperRules): Raft {
  const rules = { ...paperRules, ...given };
  const protocol = withSwitches(build(rules), switchRules, bugsWith(rules), rules);
  return notingIgnoredRules(protocol, given, paperRules);
}

function bugsWith(rules: RaftRules): Bugs<typeof switchRules, Raft> {
  return {
    waitsForTerm: ({ onMessage }) => ({
      onMessage: {
        ...onMessage,
        AppendEntries(state, from, message, effects) {
          const { storage, log } = state;
          if (storage === null || message.term <= state.currentTerm) {
            onMessage.AppendEntries(state, from, message, effects);
            return;
          }
          const { stableIndex, writing } = storage;
          const { version, lastIndex } = log;
          const kept = rules.keepBefore(log, message);
          // When the new term is written, the entries that stay count as durable as they were.
          const persist: typeof effects.persist = (options) => {
            if (log.version !== version) {
              Object.assign(storage, { stableIndex, writing });
              if (kept < lastIndex) noteTruncation(rules, state, kept);
            }
            return effects.persist(options);
          };
          onMessage.AppendEntries(state, from, message, overrideEffects(effects, { persist }));
        },
      },
    }),
  };
}

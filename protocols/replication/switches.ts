/** The exported rules whose other values are only bugs, and the wrong code that each selects. */
import type { ClientProtocol } from '../../sim/engine/index.ts';
import { withSwitches, type Bugs, type ClientState, type RulesOf } from '../common/index.ts';
import { replication as build, type Replication } from './index.ts';
import { replicationClient } from './requests.ts';
import { paperRules as rightRules, type Steps } from './rules.ts';
import { steps } from './steps.ts';

const switchRules = {
  /** A candidate that gets too few promises proposes the next epoch after its timeout. */
  proposesAgain: true,

  /** A client retries after a timeout, because its write may have been applied or lost. */
  clientAsksAgain: true,
};

/** The rules of the correct protocol. Replace one to see what depends on it. */
export const paperRules = { ...rightRules, ...switchRules };

export type AllRules = RulesOf<typeof paperRules>;

const bugs: Bugs<Omit<typeof switchRules, 'clientAsksAgain'>, Steps> = {
  proposesAgain: (next) => ({
    proposeView(rules, state, effects) {
      if (state.role !== 'candidate') next.proposeView(rules, state, effects);
    },
  }),
};

export function switchedReplication(rules: AllRules): Replication {
  const { proposesAgain } = switchRules;
  const protocol = build(rules, withSwitches(steps, { proposesAgain }, bugs, rules));
  if (rules.clientAsksAgain) return protocol;
  return { ...protocol, client: reportingSuccess(replicationClient) };
}

/** It takes the timeout of a write for its success. */
function reportingSuccess(client: ClientProtocol<ClientState>): ClientProtocol<ClientState> {
  return {
    ...client,
    onTimer(state, timer, effects) {
      const isWrite = state.request?.command.type === 'put';
      if (timer !== 'timeout' || !isWrite) client.onTimer(state, timer, effects);
      else {
        state.request = null;
        effects.complete({ type: 'ok', value: null });
      }
    },
  };
}

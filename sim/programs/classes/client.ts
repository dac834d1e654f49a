/** The client of a node that does not recognize retries, and so would execute a command twice. */
import { defaultClient } from '../../../protocols/common/index.ts';
import type { ClientEffects, ClientProtocol } from '../../engine/index.ts';

type State = ReturnType<typeof defaultClient.start> & {
  /** It has stayed with its node although the last command has failed there. */
  hasStayed?: true;
};

/**
 * It retries only after a refusal, and tries each node at most once for one command. After a failed
 * command it looks for a leader at the next node. Without roles it leaves only after two in a row,
 * so that a command meets what the failed one has left behind.
 */
export function cautiousClient(hasRoles: boolean): ClientProtocol<State> {
  function afterFailure(state: State, { nodes }: ClientEffects): void {
    if (hasRoles || state.hasStayed === true) {
      state.target = (state.target + 1) % nodes.length;
      delete state.hasStayed;
    } else state.hasStayed = true;
  }

  return {
    ...defaultClient,
    start(given, effects) {
      const state = defaultClient.start(given, effects);
      const { options } = state;
      const maxAttempts = Math.min(options.retry.maxAttempts, effects.nodes.length);
      const retry = { ...options.retry, maxAttempts, retryOn: ['LEADER_NOT_FOUND'] };
      return { ...state, options: Object.freeze({ ...options, retry }) };
    },
    onResponse(state, from, sequence, response, effects) {
      const wasOpen = state.request !== null;
      defaultClient.onResponse(state, from, sequence, response, effects);
      if (!wasOpen || state.request !== null) return;
      if (response.type === 'error') afterFailure(state, effects);
      else delete state.hasStayed;
    },
    onTimer(state, timer, effects) {
      defaultClient.onTimer(state, timer, effects);
      if (state.request === null) afterFailure(state, effects);
    },
  };
}

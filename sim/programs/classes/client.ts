/** The client of a node that does not recognize retries, and so would execute a command twice. */
import { defaultClient } from '../../../protocols/common/index.ts';

/** It retries only after a refusal, and tries each node at most once for one command. */
export const cautiousClient: typeof defaultClient = {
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
    if (wasOpen && state.request === null && response.type === 'error') {
      state.target = (state.target + 1) % effects.nodes.length;
    }
  },
  onTimer(state, timer, effects) {
    defaultClient.onTimer(state, timer, effects);
    if (state.request === null) state.target = (state.target + 1) % effects.nodes.length;
  },
};

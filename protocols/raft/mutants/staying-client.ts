/** The client of the mutant `client-never-leaves`. It wraps the common client. */
import type { ClientProtocol } from '../../../sim/engine/index.ts';
import { defaultClient, isRetried, type ClientState } from '../../common/index.ts';

/**
 * It forgets which nodes have failed it, and stays at its node after an error that it does not
 * retry. It ignores the errors of all nodes but the one that it has asked.
 */
export const stayingClient: ClientProtocol<ClientState> = {
  ...defaultClient,
  onResponse(state, from, sequence, response, effects) {
    if (response.type === 'ok') {
      defaultClient.onResponse(state, from, sequence, response, effects);
    } else if (from === effects.nodes[state.target]) {
      const { type, code } = response;
      const heard = isRetried(state.options.retry, code) ? response : { type, code };
      withoutLearning(state, code, () =>
        defaultClient.onResponse(state, from, sequence, heard, effects),
      );
    } else {
      const { waiting } = state;
      state.waiting = false;
      defaultClient.onResponse(state, from, sequence, response, effects);
      state.waiting = waiting;
    }
  },
  onTimer(state, timer, effects) {
    withoutLearning(state, 'TIMEOUT', () => defaultClient.onTimer(state, timer, effects));
  },
};

function withoutLearning(state: ClientState, code: string, handleError: () => void): void {
  const { target, avoided, options } = state;
  handleError();
  state.failures = [];
  const hasLeft = state.avoided !== avoided;
  if (!isRetried(options.retry, code) && !hasLeft) state.target = target;
}

/** The client of a node that does not recognize retries, and so would execute a command twice. */
import { defaultClient, type ClientState } from '../../protocols/common/index.ts';
import type { ClientEffects, ClientProtocol } from '../engine/index.ts';

type State = ClientState & {
  /** It has stayed with its node although the last command has failed there. */
  hasStayed?: true;
};

/** The number of a command's last attempt, and the node that received it. */
interface LastAttempt {
  readonly attempt: number;
  readonly asked: number;
}

/** Chooses the node of the next command. */
type AfterFailure = (state: State, last: LastAttempt, effects: ClientEffects) => void;

/**
 * It retries only after a refusal, and tries each node at most once for one command. After a failed
 * command it looks for a leader at the next node. Without roles it leaves only after two in a row,
 * so that a command meets what the failed one has left behind.
 */
export function cautiousClient(hasRoles: boolean): ClientProtocol<State> {
  function stayOrLeave(state: State, { nodes }: ClientEffects): void {
    if (hasRoles || state.hasStayed === true) {
      state.target = (state.target + 1) % nodes.length;
      delete state.hasStayed;
    } else state.hasStayed = true;
  }

  /** If the common client has chosen another node, a further step could skip the leader. */
  const afterFailure: AfterFailure = (state, { attempt, asked }, effects) => {
    const { options, target: chosen } = state;
    if (state.lastCode === 'LEADER_NOT_FOUND') {
      if (attempt === effects.nodes.length) stayOrLeave(state, effects);
      return;
    }
    state.target = asked;
    stayOrLeave(state, effects);
    const leaves = state.target !== asked || options.avoidMs !== undefined;
    if (leaves && chosen !== asked) state.target = chosen;
  };

  return retryingRefusals(afterFailure);
}

function retryingRefusals(afterFailure: AfterFailure): ClientProtocol<State> {
  const client = defaultClient;
  return {
    ...client,
    start(given, effects) {
      const state = client.start(given, effects);
      const { options } = state;
      const maxAttempts = Math.min(options.retry.maxAttempts, effects.nodes.length);
      const retry = { ...options.retry, maxAttempts, retryOn: ['LEADER_NOT_FOUND'] };
      return { ...state, options: Object.freeze({ ...options, retry }) };
    },
    onResponse(state: State, from, sequence, response, effects) {
      const { request, target } = state;
      client.onResponse(state, from, sequence, response, effects);
      if (request === null || state.request !== null) return;
      if (response.type === 'ok') delete state.hasStayed;
      else afterFailure(state, { attempt: request.attempt, asked: target }, effects);
    },
    onTimer(state, timer, effects) {
      const last = { attempt: state.request?.attempt ?? 0, asked: state.target };
      client.onTimer(state, timer, effects);
      if (state.request === null) afterFailure(state, last, effects);
    },
  };
}

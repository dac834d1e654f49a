/** Which replica a client asks, and how it reads the answer. */
import { clientOf } from '../common/index.ts';

type Client = ReturnType<typeof clientOf>;

/**
 * A new operation goes to any node. An update is retried only at the node that first received it,
 * because another node could not recognize it and would apply it again.
 */
export const anywhereClient = clientOf({
  begins: 'anywhere',
  mayMove: ({ command }) => command.type === 'get',
});

/** A client that sticks to one replica, so that its reads are monotonic and causal. */
export const stickyClient = clientOf({ begins: 'where it succeeded', mayMove: () => false });

/** The history of `append` operations has texts, and a sequence answers with its pieces. */
export function joiningPieces(client: Client): Client {
  return {
    ...client,
    onResponse(state, from, sequence, response, effects) {
      const pieces = response.type === 'ok' ? response.value : null;
      const isText = Array.isArray(pieces) && pieces.every((one) => typeof one === 'string');
      const read = isText ? ({ type: 'ok', value: pieces.join('') } as const) : response;
      client.onResponse(state, from, sequence, read, effects);
    },
  };
}

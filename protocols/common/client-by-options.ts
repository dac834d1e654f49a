/** A client whose behaviour depends on the options of the nodes. */
import type { ClientEffects, ClientProtocol } from '../../sim/engine/index.ts';

/**
 * `choose` is asked at every event, so it should return clients that exist already. A protocol
 * needs this to build its own client: one from its entry would ignore the rules of a module.
 */
export function clientByOptions<Options, State>(
  choose: (options: Partial<Options>) => ClientProtocol<State>,
): ClientProtocol<State> {
  const chosen = ({ nodeOptions }: ClientEffects): ClientProtocol<State> =>
    choose(nodeOptions ?? {});
  return {
    ...(choose({}).isCommon && { isCommon: true }),
    start: (options, effects) => chosen(effects).start(options, effects),
    onOperation: (state, request, effects) => chosen(effects).onOperation(state, request, effects),
    onResponse: (state, from, sequence, response, effects) =>
      chosen(effects).onResponse(state, from, sequence, response, effects),
    onTimer: (state, timer, effects) => chosen(effects).onTimer(state, timer, effects),
  };
}

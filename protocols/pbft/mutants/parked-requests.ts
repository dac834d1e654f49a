/** The bug `pbft-parked-request-restarts-timer`. It wraps the handlers from outside. */
import { overrideEffects } from '../../common/index.ts';
import type { Pbft } from '../index.ts';
import type { PbftEffects } from '../messages.ts';
import type { PbftState } from '../state.ts';
import { slotsAhead } from '../waiting.ts';

/** Any execution restarts the view-change timer while the oldest request has a later number. */
export function withParkedRequests(original: Pbft): Pbft {
  const { onMessage, onTimer } = original;
  const onMessages = Object.entries(onMessage).map(([type, handle]) => {
    const wrapped: typeof onMessage.Status = (state, from, message, effects) =>
      handle(state, from, message as never, restarting(state, effects));
    return [type, wrapped];
  });
  return {
    ...original,
    onMessage: Object.fromEntries(onMessages) as Pbft['onMessage'],
    onTimer: {
      ...onTimer,
      'view-change': (state, effects, key) =>
        onTimer['view-change'](state, restarting(state, effects), key),
    },
    onRequest: (state, request, effects) =>
      original.onRequest?.(state, request, restarting(state, effects)),
  };
}

/** A replica logs each execution. It then starts its timer if it believes that none is running. */
function restarting(state: PbftState, effects: PbftEffects): PbftEffects {
  return overrideEffects(effects, {
    log(entry) {
      effects.log(entry);
      const [oldest] = state.waiting;
      if (entry.event !== 'commit_applied' || !state.isActive || oldest === undefined) return;
      if (slotsAhead(state, oldest).length > 0) state.isTimerRunning = false;
    },
  });
}

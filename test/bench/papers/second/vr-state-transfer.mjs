/**
 * Viewstamped Replication with state transfer. Crashes are final, so there is no recovery.
 *
 * The flaw: a backup that hears of a later view enters it and truncates its log before it has the
 * new state. With `fixed`, it keeps its log and its view until that state arrives.
 */
import { agreement } from 'schism/engine';
import { replica } from './vr.mjs';

export const defaultOptions = { fixed: false };

const { enter, handlers } = replica({
  onLaterView(state, view, effects) {
    if (state.fixed) return;
    // The flaw
    state.log = state.log.slice(0, state.commit);
    enter(state, view, 'normal', effects);
  },
});

export const protocol = {
  name: 'vr-state-transfer',
  epochName: 'view',
  durable: [],
  start(_durable, { fixed }, effects) {
    const state = { fixed, self: effects.self, lastNormal: 0, log: [], commit: 0 };
    enter(state, 0, 'normal', effects);
    return state;
  },
  ...handlers,
};

const committed = (state) =>
  state.log.slice(0, state.commit).map(({ request }) => `${request.client}-${request.sequence}`);
export const invariants = [agreement(committed, { id: 'vr/agreement' })];

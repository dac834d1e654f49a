/**
 * Viewstamped Replication with recovery without a disk. The durable field `boots` only tells a
 * restart from the first start, and is the nonce.
 *
 * The flaw: a replica can recover into a view that it has left. With `fixed`, the view is durable.
 */
import { leads, primaryOf, replica } from './vr.mjs';
import { majority, toOthers } from './cluster.mjs';

export const defaultOptions = { fixed: false };

const { enter, handlers } = replica({
  onEnter(state, view, effects) {
    if (!state.fixed || view <= state.storedView) return;
    state.storedView = view; // The fix
    effects.persist();
  },
});

/** A replica that recovers takes no part in the rest of the protocol. */
function unlessRecovering(table) {
  const guarded =
    (handler) =>
    (state, ...rest) => {
      if (state.status !== 'recovering') handler(state, ...rest);
    };
  return Object.fromEntries(Object.entries(table).map(([name, one]) => [name, guarded(one)]));
}

function recover(state, effects) {
  if (state.status !== 'recovering') return;
  toOthers(effects, { type: 'Recovery', nonce: state.boots });
  effects.setTimer('recover', 200, 200);
}

export const protocol = {
  name: 'vr-recovery',
  epochName: 'view',
  durable: ['boots', 'storedView'],
  start(durable, { fixed }, effects) {
    const state = { fixed, self: effects.self, lastNormal: 0, log: [], commit: 0 };
    Object.assign(state, { boots: 0, storedView: 0, responses: {} }, durable);
    state.boots++;
    effects.persist();
    enter(state, state.storedView, durable ? 'recovering' : 'normal', effects);
    recover(state, effects);
    return state;
  },
  ...handlers,
  onTimer: { recover, ...unlessRecovering(handlers.onTimer) },
  onMessage: {
    ...unlessRecovering(handlers.onMessage),
    Recovery(state, from, { nonce }, effects) {
      if (state.status !== 'normal') return;
      const log = leads(state) ? [...state.log] : null;
      effects.send(from, {
        type: 'RecoveryResponse',
        nonce,
        view: state.view,
        log,
        commit: state.commit,
      });
    },
    RecoveryResponse(state, from, { nonce, view, log, commit }, effects) {
      if (state.status !== 'recovering' || nonce !== state.boots) return;
      state.responses[from] = { view, log, commit };
      const views = Object.values(state.responses).map((one) => one.view);
      const latest = Math.max(state.storedView, ...views); // The flaw: storedView stays 0
      const best = state.responses[primaryOf(latest, effects)];
      if (views.length < majority(effects) || best?.view !== latest) return;
      Object.assign(state, { log: [...best.log], commit: best.commit, responses: {} });
      enter(state, latest, 'normal', effects);
    },
  },
};

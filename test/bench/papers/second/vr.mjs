/**
 * Normal operation, view changes and state transfer of "Viewstamped Replication Revisited" (Liskov
 * and Cowling, 2012).
 */
import { majority, toOthers } from './cluster.mjs';
import { answer, positionOf } from './requests.mjs';

export const primaryOf = (view, effects) => effects.nodes[view % effects.nodes.length];
export const leads = (state) => state.status === 'normal' && state.primary === state.self;
const restartTimeout = (effects) => effects.setTimer('suspect', 300, 600);

function acknowledge(state, commit, effects) {
  state.commit = Math.min(state.log.length, Math.max(state.commit, commit));
  if (state.log.length > commit)
    effects.send(state.primary, { type: 'PrepareOk', view: state.view, op: state.log.length });
}

/**
 * Returns the handlers, and the function that enters a view. `onEnter` runs whenever a replica
 * enters a view, and `onLaterView` before a backup asks for the state of a later view.
 */
export function replica({ onEnter = () => {}, onLaterView = () => {} }) {
  function enter(state, view, status, effects) {
    Object.assign(state, {
      view,
      status,
      primary: primaryOf(view, effects),
      starters: [],
      reports: {},
      acked: {},
    });
    if (status === 'normal') state.lastNormal = view;
    onEnter(state, view, effects);
    if (!leads(state)) return restartTimeout(effects);
    effects.cancelTimer('suspect');
    effects.setTimer('idle', 100, 100);
  }

  function changeView(state, view, effects) {
    enter(state, view, 'view-change', effects);
    toOthers(effects, { type: 'StartViewChange', view });
  }

  function report(state, from, body, effects) {
    state.reports[from] = body;
    const all = Object.values(state.reports);
    if (all.length < majority(effects) || !state.reports[state.self]) return;
    all.sort((a, b) => b.lastNormal - a.lastNormal || b.log.length - a.log.length);
    state.log = [...all[0].log];
    state.commit = Math.min(state.log.length, Math.max(...all.map((one) => one.commit)));
    enter(state, state.view, 'normal', effects);
    toOthers(effects, {
      type: 'StartView',
      view: state.view,
      log: [...state.log],
      commit: state.commit,
    });
  }

  /** Whether this backup is in the view and has `op` entries. If it lags, it asks for state. */
  function isCurrent(state, from, view, op, effects) {
    if (view < state.view) return false;
    restartTimeout(effects);
    if (view > state.lastNormal) {
      onLaterView(state, view, effects);
      effects.send(from, { type: 'GetState', view, op: state.commit });
      return false;
    }
    if (op > state.log.length) effects.send(from, { type: 'GetState', view, op: state.log.length });
    return op <= state.log.length;
  }

  const handlers = {
    onTimer: {
      suspect(state, effects) {
        changeView(state, state.view + 1, effects);
      },
      idle(state, effects) {
        if (!leads(state)) return;
        toOthers(effects, {
          type: 'Commit',
          view: state.view,
          op: state.log.length,
          commit: state.commit,
        });
        effects.setTimer('idle', 100, 100);
      },
    },
    onRequest(state, request, effects) {
      const hint = state.status === 'normal' ? state.primary : null;
      if (!leads(state))
        return effects.respond(request, { type: 'error', code: 'LEADER_NOT_FOUND', hint });
      const at = positionOf(state.log, request);
      if (at >= 0) return at < state.commit ? answer(state.log, at, effects) : undefined;
      const entry = Object.freeze({ view: state.view, request });
      state.log.push(entry);
      toOthers(effects, {
        type: 'Prepare',
        view: state.view,
        op: state.log.length,
        entry,
        commit: state.commit,
      });
    },
    onMessage: {
      Prepare(state, from, { view, op, entry, commit }, effects) {
        if (!isCurrent(state, from, view, op - 1, effects)) return;
        if (op === state.log.length + 1) state.log.push(entry);
        acknowledge(state, commit, effects);
      },
      PrepareOk(state, from, { view, op }, effects) {
        if (!leads(state) || view !== state.view) return;
        state.acked[from] = Math.max(op, state.acked[from] ?? 0);
        const copies = () => 1 + Object.values(state.acked).filter((n) => n > state.commit).length;
        while (state.commit < state.log.length && copies() >= majority(effects))
          answer(state.log, state.commit++, effects);
      },
      Commit(state, from, { view, op, commit }, effects) {
        if (isCurrent(state, from, view, op, effects)) acknowledge(state, commit, effects);
      },
      GetState(state, from, { view, op }, effects) {
        if (state.status !== 'normal' || view !== state.view) return;
        effects.send(from, {
          type: 'NewState',
          view,
          op,
          entries: state.log.slice(op),
          commit: state.commit,
        });
      },
      NewState(state, _from, { view, op, entries, commit }, effects) {
        const isNew = view > state.lastNormal;
        if (view < state.view || op > (isNew ? state.commit : state.log.length)) return;
        if (isNew || op + entries.length > state.log.length)
          state.log = [...state.log.slice(0, op), ...entries];
        if (isNew) enter(state, view, 'normal', effects);
        acknowledge(state, commit, effects);
      },
      StartViewChange(state, from, { view }, effects) {
        if (view > state.view) changeView(state, view, effects);
        if (view < state.view || state.status === 'normal' || state.starters.includes(from)) return;
        if (state.starters.push(from) !== majority(effects) - 1) return;
        const body = { log: [...state.log], lastNormal: state.lastNormal, commit: state.commit };
        if (state.primary === state.self) report(state, state.self, body, effects);
        else effects.send(state.primary, { type: 'DoViewChange', view, ...body });
      },
      DoViewChange(state, from, { view, log, lastNormal, commit }, effects) {
        if (view > state.view) changeView(state, view, effects);
        if (view === state.view && state.status !== 'normal')
          report(state, from, { log, lastNormal, commit }, effects);
      },
      StartView(state, _from, { view, log, commit }, effects) {
        if (view < state.view || view === state.lastNormal) return;
        state.log = [...log];
        enter(state, view, 'normal', effects);
        acknowledge(state, commit, effects);
      },
    },
    observe(state) {
      return {
        role: leads(state) ? 'primary' : state.status === 'normal' ? 'backup' : state.status,
        epoch: state.view,
        leads: leads(state),
        leader: state.primary,
        decided: state.commit,
        applied: state.commit,
        log: {
          firstIndex: 1,
          lastIndex: state.log.length,
          termAt: (i) => state.log[i - 1]?.view ?? 0,
        },
      };
    },
  };

  return { enter, handlers };
}

/**
 * Paxos for one value, as a literal reading of "Paxos Made Simple" (Lamport, 2001) has it.
 *
 * The flaw: accepting a value does not raise the promise, so a late request of a lower ballot
 * replaces that value. With `fixed`, it raises the promise.
 */
import { agreement } from 'schism/engine';
import { majority, toAll } from './cluster.mjs';

export const defaultOptions = { fixed: false };

export const protocol = {
  name: 'paxos-simple',
  epochName: 'ballot',
  durable: ['promised', 'accepted', 'tried'],
  takesPuts: false,
  start(durable, { fixed }, effects) {
    effects.setTimer('propose', 100, 500);
    const acceptor = { promised: 0, accepted: null };
    const proposer = { tried: 0, rival: 0, phase: 'idle', promises: {} };
    const learner = { heard: {}, chosen: null };
    return { fixed, ...acceptor, ...proposer, ...learner, ...durable };
  },
  onTimer: {
    propose(state, effects) {
      if (state.chosen !== null) return;
      let ballot = effects.nodes.indexOf(effects.self) + 1;
      while (ballot <= Math.max(state.tried, state.promised, state.rival))
        ballot += effects.nodes.length;
      Object.assign(state, { tried: ballot, phase: 'preparing', promises: {} });
      effects.persist();
      toAll(effects, { type: 'Prepare', ballot });
      effects.setTimer('propose', 100, 500);
    },
  },
  onRequest() {},
  onMessage: {
    Prepare(state, from, { ballot }, effects) {
      if (ballot <= state.promised)
        return effects.send(from, { type: 'Refuse', promised: state.promised });
      state.promised = ballot;
      effects.persist();
      effects.send(from, { type: 'Promise', ballot, accepted: state.accepted });
    },
    Promise(state, from, { ballot, accepted }, effects) {
      if (state.phase !== 'preparing' || ballot !== state.tried) return;
      state.promises[from] = accepted;
      const answers = Object.values(state.promises);
      if (answers.length < majority(effects)) return;
      const [highest] = answers.filter(Boolean).sort((a, b) => b.ballot - a.ballot);
      state.phase = 'proposing';
      toAll(effects, { type: 'Accept', ballot, value: highest?.value ?? `of-${effects.self}` });
    },
    Accept(state, from, { ballot, value }, effects) {
      if (ballot < state.promised)
        return effects.send(from, { type: 'Refuse', promised: state.promised });
      if (state.fixed) state.promised = ballot; // The fix. The flaw is the lack of this line.
      state.accepted = { ballot, value };
      effects.persist();
      toAll(effects, { type: 'Accepted', ballot, value });
    },
    Refuse(state, _from, { promised }) {
      state.rival = Math.max(state.rival, promised);
      if (promised > state.tried) state.phase = 'idle';
    },
    Accepted(state, from, { ballot, value }, effects) {
      const voters = (state.heard[ballot] ??= []);
      if (!voters.includes(from)) voters.push(from);
      if (voters.length >= majority(effects)) state.chosen ??= value;
    },
  },
  observe(state) {
    const decided = state.chosen === null ? 0 : 1;
    const leads = state.phase === 'proposing' && state.tried >= state.promised;
    return {
      role: state.phase,
      epoch: Math.max(state.tried, state.promised),
      leads,
      decided,
      applied: decided,
      log: null,
    };
  },
};

export const invariants = [agreement((state) => [state.chosen], { id: 'paxos/agreement' })];

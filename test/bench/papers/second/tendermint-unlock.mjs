/**
 * Early Tendermint for one height and four validators, over authenticated links without gossip. A
 * polka is a quorum of prevotes for one block.
 *
 * The flaw: any later polka releases a lock, even one for the locked block. With `fixed`, only a
 * polka for something else does.
 */
import { agreement } from 'schism/engine';
import { toAll } from './cluster.mjs';

export const defaultOptions = { fixed: false };
const QUORUM = 3;
const NIL = 'nil';
const proposerOf = (round, effects) => effects.nodes[(round - 1) % effects.nodes.length];
const count = (votes) => Object.keys(votes ?? {}).length;

/** The block, or NIL, that has more than two thirds of these votes. */
function winner(votes) {
  const all = Object.values(votes ?? {});
  return all.find((block) => all.filter((other) => other === block).length >= QUORUM) ?? null;
}

function startRound(state, round, effects) {
  Object.assign(state, { round, step: 'propose', proposer: proposerOf(round, effects) });
  effects.persist();
  effects.cancelTimer('prevote');
  effects.setTimer('propose', 200, 300);
  if (state.proposer !== effects.self) return;
  toAll(effects, {
    type: 'Proposal',
    round,
    block: state.lock?.block ?? `b${round}`,
    polRound: state.lock?.round ?? 0,
  });
}

function prevote(state, block, effects) {
  state.step = 'prevote';
  effects.cancelTimer('propose');
  effects.persist();
  toAll(effects, { type: 'Prevote', round: state.round, block: state.lock?.block ?? block });
}

function precommit(state, block, effects) {
  state.step = 'precommit';
  effects.cancelTimer('prevote');
  effects.persist();
  toAll(effects, { type: 'Precommit', round: state.round, block });
}

function proceed(state, effects) {
  if (state.decided !== null) return;
  const proposal = state.proposals[state.round];
  if (state.step === 'propose' && proposal) {
    const { block, polRound } = proposal;
    if (state.lock && state.lock.round < polRound && polRound < state.round) {
      const proven = winner(state.prevotes[polRound]);
      if (proven === null) return; // wait for the proof, or for the timeout
      // The flaw: any polka unlocks. The fix: only one for something else.
      if (!state.fixed || proven !== state.lock.block) state.lock = null;
    }
    prevote(state, block, effects);
  }
  if (state.step !== 'prevote' && state.step !== 'prevote-wait') return;
  const polka = winner(state.prevotes[state.round]);
  if (polka !== null) {
    state.lock = polka === NIL ? null : { round: state.round, block: polka };
    precommit(state, polka, effects);
  } else if (state.step === 'prevote' && count(state.prevotes[state.round]) >= QUORUM) {
    state.step = 'prevote-wait';
    effects.setTimer('prevote', 100, 150);
  }
}

export const protocol = {
  name: 'tendermint-unlock',
  epochName: 'round',
  durable: ['round', 'step', 'proposer', 'lock', 'decided'],
  takesPuts: false,
  start(durable, { fixed }, effects) {
    const state = {
      fixed,
      self: effects.self,
      lock: null,
      decided: null,
      proposals: {},
      prevotes: {},
      precommits: {},
      ...durable,
    };
    if (!durable) startRound(state, 1, effects);
    else effects.setTimer(state.step === 'propose' ? 'propose' : 'prevote', 200, 300);
    return state;
  },
  onTimer: {
    propose(state, effects) {
      if (state.step !== 'propose') return;
      prevote(state, NIL, effects);
      proceed(state, effects);
    },
    prevote(state, effects) {
      if (state.step === 'prevote-wait') precommit(state, NIL, effects);
    },
  },
  onRequest() {},
  onMessage: {
    Proposal(state, from, { round, block, polRound }, effects) {
      if (from !== proposerOf(round, effects)) return;
      state.proposals[round] ??= { block, polRound };
      proceed(state, effects);
    },
    Prevote(state, from, { round, block }, effects) {
      if (state.decided !== null) return;
      (state.prevotes[round] ??= {})[from] ??= block;
      if (round > state.round && count(state.prevotes[round]) >= QUORUM)
        startRound(state, round, effects);
      proceed(state, effects);
    },
    Precommit(state, from, { round, block }, effects) {
      if (state.decided !== null) return;
      (state.precommits[round] ??= {})[from] ??= block;
      const won = winner(state.precommits[round]);
      if (won !== null && won !== NIL) {
        Object.assign(state, { decided: won, step: 'commit' });
        effects.persist();
      } else if (round >= state.round && count(state.precommits[round]) >= QUORUM) {
        startRound(state, round + 1, effects);
        proceed(state, effects);
      }
    },
  },
  observe(state) {
    const decided = state.decided === null ? 0 : 1;
    const leads = state.proposer === state.self;
    const role = leads ? 'proposer' : 'validator';
    return {
      role,
      epoch: state.round,
      leads,
      leader: state.proposer,
      decided,
      applied: decided,
      log: null,
      quorum: QUORUM,
    };
  },
};

export const invariants = [agreement((state) => [state.decided], { id: 'tendermint/agreement' })];

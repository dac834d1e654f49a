/**
 * Event-driven HotStuff for four replicas, with rotating leaders. A block's name stands for its
 * hash, and spells out its branch: g/1:b1/3:b3. Skipped views are blank blocks.
 *
 * The flaw, which the paper warns of: a chain of three blocks commits although its views have gaps.
 * With `fixed`, the views must be consecutive, as in the paper.
 */
import { agreement } from 'schism/engine';
import { toAll } from './cluster.mjs';

export const defaultOptions = { fixed: false };
const QUORUM = 3;
const GENESIS = 'g';
const leaderOf = (view, effects) => effects.nodes[(view - 1) % effects.nodes.length];
const branch = (block) => block.split('/').slice(1);
const heightOf = (block) => parseInt(branch(block).at(-1), 10) || 0;
const justified = (block) => [GENESIS, ...branch(block).slice(0, -1)].join('/');
const descends = (block, ancestor) => `${block}/`.startsWith(`${ancestor}/`);

function isValid(qc, effects) {
  if (!qc) return false;
  const { block, signatures } = qc;
  if (block === GENESIS) return true;
  const good = signatures.filter((signature) => effects.verify(signature, { type: 'Vote', block }));
  return new Set(good.map(({ signer }) => signer)).size >= QUORUM;
}

function enter(state, view, effects) {
  if (view <= state.view) return;
  state.view = view;
  effects.setTimer('view', 300, 400);
}

function raise(state, qc) {
  if (heightOf(qc.block) > heightOf(state.high.block)) state.high = qc;
}

function propose(state, view, effects) {
  if (leaderOf(view, effects) !== effects.self || view <= state.proposed || view < state.view)
    return;
  enter(state, view, effects);
  state.proposed = view;
  effects.persist();
  toAll(effects, { type: 'Propose', view, value: `b${view}`, qc: state.high });
}

function update(state, qc) {
  const third = qc.block;
  const second = justified(third);
  const first = justified(second);
  raise(state, qc);
  if (heightOf(second) > heightOf(state.locked)) state.locked = second;
  const isDirect =
    heightOf(third) === heightOf(second) + 1 && heightOf(second) === heightOf(first) + 1;
  if (state.fixed && !isDirect) return; // The fix. The flaw is the lack of this line.
  if (heightOf(first) > heightOf(state.executed)) state.executed = first;
}

export const protocol = {
  name: 'hotstuff-indirect',
  epochName: 'view',
  durable: ['view', 'voted', 'proposed', 'locked', 'executed', 'high'],
  takesPuts: false,
  start(durable, { fixed }, effects) {
    const blocks = { locked: GENESIS, executed: GENESIS, high: { block: GENESIS, signatures: [] } };
    const state = {
      fixed,
      view: 1,
      voted: 0,
      proposed: 0,
      votes: {},
      waiting: {},
      ...blocks,
      ...durable,
    };
    effects.setTimer('view', 300, 400);
    propose(state, 1, effects);
    return state;
  },
  onTimer: {
    view(state, effects) {
      enter(state, state.view + 1, effects);
      effects.send(leaderOf(state.view, effects), {
        type: 'NewView',
        view: state.view,
        qc: state.high,
      });
    },
  },
  onRequest() {},
  onMessage: {
    Propose(state, from, { view, value, qc }, effects) {
      if (from !== leaderOf(view, effects) || !isValid(qc, effects) || view <= heightOf(qc.block))
        return;
      const block = `${qc.block}/${view}:${encodeURIComponent(value)}`;
      const isSafe = descends(block, state.locked) || heightOf(qc.block) > heightOf(state.locked);
      const votes = view > state.voted && isSafe;
      if (votes) {
        state.voted = view;
        enter(state, view, effects);
      }
      update(state, qc);
      effects.persist();
      const vote = { type: 'Vote', block };
      if (votes)
        effects.send(leaderOf(view + 1, effects), { ...vote, signature: effects.sign(vote) });
    },
    Vote(state, from, { block, signature }, effects) {
      if (signature?.signer !== from || !effects.verify(signature, { type: 'Vote', block })) return;
      if (heightOf(block) <= heightOf(state.high.block)) return;
      (state.votes[block] ??= {})[from] = signature;
      const signatures = Object.values(state.votes[block]);
      if (signatures.length < QUORUM) return;
      delete state.votes[block];
      raise(state, { block, signatures });
      propose(state, heightOf(block) + 1, effects);
    },
    NewView(state, from, { view, qc }, effects) {
      if (!isValid(qc, effects)) return;
      raise(state, qc);
      state.waiting[from] = Math.max(view, state.waiting[from] ?? 0);
      if (Object.values(state.waiting).filter((v) => v === view).length >= QUORUM)
        propose(state, view, effects);
    },
  },
  observe(state) {
    const leads = state.proposed === state.view;
    const decided = branch(state.executed).length;
    return {
      role: leads ? 'leader' : 'replica',
      epoch: state.view,
      leads,
      decided,
      applied: decided,
      log: null,
      quorum: QUORUM,
    };
  },
};

export const invariants = [
  agreement((state) => branch(state.executed), { id: 'hotstuff/agreement' }),
];

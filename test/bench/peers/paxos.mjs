// Paxos for one value. Each of the first `proposers` nodes proposes once, with its number as ballot
// and value. paxos.pml is the same model. Bug 0 is the correct protocol, and the others are:
// 1. A restart forgets the vote.
// 2. A proposer adopts the last vote that it hears, not the highest.
// 3. An Accept does not raise the promise.
const IDLE = 0;
const PREPARING = 1;
const PROPOSING = 2;
export const DECIDED = 3;

export function paxos({ bug, proposers }) {
  const numberOf = (effects) => effects.nodes.indexOf(effects.self) + 1;
  const quorumOf = (effects) => (effects.nodes.length >> 1) + 1;
  const broadcast = (effects, message) => {
    for (const node of effects.nodes) effects.send(node, message);
  };
  return {
    name: 'paxos',
    epochName: 'ballot',
    durable: bug === 1 ? ['promised', 'proposed'] : ['promised', 'proposed', 'voted', 'vote'],
    takesPuts: false,
    start(durable, _options, effects) {
      const acceptor = { promised: 0, voted: 0, vote: 0, proposed: false };
      const proposer = { phase: IDLE, answers: 0, best: 0, value: 0, quorum: quorumOf(effects) };
      const state = Object.assign(acceptor, proposer, durable);
      if (!state.proposed && numberOf(effects) <= proposers) effects.setTimer('propose', 100, 500);
      return state;
    },
    onTimer: {
      propose(state, effects) {
        Object.assign(state, { proposed: true, phase: PREPARING, value: numberOf(effects) });
        effects.persist();
        broadcast(effects, { type: 'Prepare', ballot: numberOf(effects) });
      },
    },
    onMessage: {
      Prepare(state, from, { ballot }, effects) {
        if (ballot <= state.promised) return;
        state.promised = ballot;
        effects.persist();
        effects.send(from, { type: 'Promise', voted: state.voted, vote: state.vote });
      },
      Promise(state, _from, { voted, vote }, effects) {
        if (state.phase !== PREPARING) return;
        if (voted > (bug === 2 ? 0 : state.best))
          Object.assign(state, { best: voted, value: vote });
        if (++state.answers < state.quorum) return;
        Object.assign(state, { phase: PROPOSING, answers: 0, best: 0 });
        broadcast(effects, { type: 'Accept', ballot: numberOf(effects), value: state.value });
      },
      Accept(state, from, { ballot, value }, effects) {
        if (ballot < state.promised) return;
        if (bug !== 3) state.promised = ballot;
        Object.assign(state, { voted: ballot, vote: value });
        effects.persist();
        effects.send(from, { type: 'Accepted' });
      },
      Accepted(state) {
        if (state.phase === PROPOSING && ++state.answers === state.quorum) state.phase = DECIDED;
      },
    },
    onRequest() {},
    observe({ phase, promised, quorum }) {
      const decided = phase === DECIDED ? 1 : 0;
      const role = phase >= PROPOSING ? 'leader' : 'acceptor';
      const leads = phase >= PROPOSING;
      return {
        role,
        epoch: promised,
        leads,
        leader: null,
        decided,
        applied: decided,
        log: null,
        quorum,
      };
    },
  };
}

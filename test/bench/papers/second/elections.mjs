/** Raft's terms and candidacies, which MongoDB has too. */
import { toOthers } from './cluster.mjs';

export const lastOf = (log) => ({ term: log.at(-1)?.term ?? 0, index: log.length });

export const isAhead = (a, b) => a.term > b.term || (a.term === b.term && a.index > b.index);

export const restartTimeout = (effects) => effects.setTimer('election', 300, 600);

export function seeTerm(state, term, effects) {
  if (term <= state.term) return;
  if (state.role === 'leader') restartTimeout(effects);
  Object.assign(state, { term, votedFor: null, role: 'follower', leader: null });
  effects.persist();
}

export function campaign(state, effects) {
  Object.assign(state, {
    term: state.term + 1,
    role: 'candidate',
    leader: null,
    votedFor: effects.self,
    votes: [effects.self],
  });
  effects.persist();
  toOthers(effects, { type: 'RequestVote', term: state.term, last: lastOf(state.log) });
  restartTimeout(effects);
}

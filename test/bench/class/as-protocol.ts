/** The benchmark's Raft as a protocol. */
import type { Effects, Protocol, RaftObservation } from 'schism/engine';
import {
  accept,
  appendFor,
  askFor,
  committed,
  ELECTION_MS,
  HEARTBEAT_MS,
  mayVote,
} from './bugs.ts';
import type { Append, Appended, Ask, Bug, Saved, Vote } from './bugs.ts';

export const defaultOptions = { bug: 'none' };

type State = Saved & {
  bug: Bug;
  role: string;
  commitIndex: number;
  votes: string[];
  next: Record<string, number>;
  match: Record<string, number>;
};
type Message = Ask | Append | ({ type: 'Vote' } & Vote) | ({ type: 'Appended' } & Appended);
type Timer = 'campaign' | 'beat';
type Actions = Effects<Message, Timer>;

const peersOf = ({ nodes, self }: Actions): string[] => nodes.filter((node) => node !== self);

function resetTimer(effects: Actions): void {
  effects.cancelTimer('beat');
  effects.setTimer('campaign', ELECTION_MS, 2 * ELECTION_MS);
}

function learn(state: State, term: number, effects: Actions): void {
  if (term <= state.term) return;
  if (state.role === 'leader') resetTimer(effects);
  state.role = 'follower';
  state.term = term;
  state.votedFor = null;
  effects.persist();
}

function replicate(state: State, peer: string, effects: Actions): void {
  effects.send(peer, appendFor(state, state.next[peer] ?? 1, state.commitIndex));
}

function beat(state: State, effects: Actions): void {
  effects.cancelTimer('campaign');
  effects.setTimer('beat', HEARTBEAT_MS, HEARTBEAT_MS);
  for (const peer of peersOf(effects)) replicate(state, peer, effects);
}

export const protocol: Protocol<State, Message, Timer, { bug: Bug }, RaftObservation> = {
  name: 'bench',
  paper: 'Raft (extended), Figure 2',
  durable: ['term', 'votedFor', 'log'],
  start(durable, { bug }, effects) {
    resetTimer(effects);
    const { term = 0, log = [] } = durable ?? {};
    const votedFor = bug === 'vote-not-stored' ? null : (durable?.votedFor ?? null);
    return {
      bug,
      role: 'follower',
      term,
      votedFor,
      log,
      commitIndex: 0,
      votes: [],
      next: {},
      match: {},
    };
  },
  onTimer: {
    beat,
    campaign(state, effects) {
      state.role = 'candidate';
      state.term++;
      state.votedFor = effects.self;
      state.votes = [effects.self];
      resetTimer(effects);
      effects.persist();
      for (const peer of peersOf(effects)) effects.send(peer, askFor(state));
    },
  },
  onMessage: {
    RequestVote(state, from, ask, effects) {
      learn(state, ask.term, effects);
      const granted = mayVote(state, from, ask, state.bug);
      if (granted) {
        state.votedFor = from;
        effects.persist();
        if (state.role !== 'leader') resetTimer(effects);
      }
      effects.send(from, { type: 'Vote', term: state.term, granted });
    },
    Vote(state, from, vote, effects) {
      learn(state, vote.term, effects);
      if (state.role !== 'candidate' || !vote.granted || state.votes.includes(from)) return;
      if (vote.term !== state.term && state.bug !== 'old-vote-counts') return;
      if (2 * state.votes.push(from) <= effects.nodes.length) return;
      state.role = 'leader';
      for (const peer of peersOf(effects)) {
        state.next[peer] = state.log.length + 1;
        state.match[peer] = 0;
      }
      beat(state, effects);
    },
    AppendEntries(state, from, append, effects) {
      learn(state, append.term, effects);
      if (append.term === state.term) {
        state.role = 'follower';
        resetTimer(effects);
      }
      const { term, success, match } = accept(state, append, state.bug);
      if (success && append.entries.length > 0) effects.persist();
      effects.send(from, { type: 'Appended', term, success, match });
    },
    Appended(state, from, reply, effects) {
      const { next, match, log } = state;
      learn(state, reply.term, effects);
      if (state.role !== 'leader' || state.term !== reply.term) return;
      const before = next[from] ?? 1;
      const matched = Math.min(Math.max(match[from] ?? 0, reply.match), log.length);
      const after = reply.success ? matched + 1 : Math.max(matched + 1, before - 1);
      match[from] = matched;
      next[from] = after;
      const matches = [log.length, ...Object.values(match)];
      state.commitIndex = Math.max(state.commitIndex, committed(state, matches, state.bug));
      if (after !== before && after <= log.length) replicate(state, from, effects);
    },
  },
  onRequest(state, { command }, effects) {
    if (state.role !== 'leader') return;
    state.log.push({ term: state.term, command });
    effects.persist();
    for (const peer of peersOf(effects)) replicate(state, peer, effects);
  },
  observe: ({ role, term, votedFor, commitIndex, log }) => ({
    role,
    term,
    votedFor,
    commitIndex,
    log,
  }),
};

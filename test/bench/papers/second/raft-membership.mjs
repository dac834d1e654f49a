/**
 * Raft with the single-server membership changes of chapter 4 of Ongaro's dissertation.
 *
 * The flaw: leaders of two terms each begin a change, and their quorums do not overlap. With
 * `fixed`, a leader first commits an entry of its own term.
 */
import { agreement } from 'schism/engine';
import { z } from 'zod';
import { campaign, isAhead, lastOf, seeTerm, restartTimeout } from './elections.mjs';

const membersOf = (state) =>
  state.log.findLast((entry) => entry.members)?.members ?? state.founders;
const isQuorum = (state, agrees) =>
  membersOf(state).filter(agrees).length * 2 > membersOf(state).length;
const isChanging = (state) => state.log.slice(state.commit).some((entry) => entry.members);

function heartbeat(state, effects) {
  if (state.role !== 'leader') return;
  for (const node of membersOf(state)) {
    if (node === effects.self) continue;
    // All that follows the prefix which the follower has confirmed in this term.
    const prev = state.match[node] ?? 0;
    effects.send(node, {
      type: 'Append',
      term: state.term,
      prev,
      entries: state.log.slice(prev),
      commit: state.commit,
    });
  }
  effects.setTimer('heartbeat', 100, 100);
}

/** The members after a change, or null if it is refused. */
function changed(state, { add, remove }) {
  if (isChanging(state)) return null;
  // The fix: first commit an entry of this term. The flaw is the lack of this line.
  if (state.fixed && state.log[state.commit - 1]?.term !== state.term) return null;
  const old = membersOf(state);
  const members = add
    ? [...new Set([...old, add])].sort((a, b) => (a < b ? -1 : 1))
    : old.filter((node) => node !== remove);
  return members.length === old.length || members.length < 2 ? null : members;
}

const protocol = {
  name: 'raft-membership',
  epochName: 'term',
  durable: ['term', 'votedFor', 'log'],
  start(durable, { fixed }, effects) {
    restartTimeout(effects);
    const volatile = { role: 'follower', leader: null, votes: [], match: {}, commit: 0 };
    return {
      fixed,
      founders: [...effects.nodes],
      term: 0,
      votedFor: null,
      log: [],
      ...volatile,
      ...durable,
    };
  },
  onTimer: {
    heartbeat,
    election(state, effects) {
      if (membersOf(state).includes(effects.self) || isChanging(state)) campaign(state, effects);
    },
  },
  onRequest(state, request, effects) {
    if (state.role !== 'leader')
      return effects.respond(request, {
        type: 'error',
        code: 'LEADER_NOT_FOUND',
        hint: state.leader,
      });
    const entry = { term: state.term, request };
    if (request.command.type === 'change-membership') {
      entry.members = changed(state, request.command);
      if (!entry.members)
        return effects.respond(request, { type: 'error', code: 'PERMANENT_FAILURE', hint: null });
    }
    state.log.push(Object.freeze(entry));
    effects.persist();
    heartbeat(state, effects);
  },
  onMessage: {
    RequestVote(state, from, { term, last }, effects) {
      seeTerm(state, term, effects);
      if (
        term < state.term ||
        (state.votedFor ?? from) !== from ||
        isAhead(lastOf(state.log), last)
      )
        return;
      state.votedFor = from;
      effects.persist();
      effects.send(from, { type: 'Vote', term });
      restartTimeout(effects);
    },
    Vote(state, from, { term }, effects) {
      if (state.role !== 'candidate' || term !== state.term || state.votes.includes(from)) return;
      state.votes.push(from);
      if (!isQuorum(state, (node) => state.votes.includes(node))) return;
      Object.assign(state, { role: 'leader', leader: effects.self, match: {} });
      effects.cancelTimer('election');
      state.log.push(Object.freeze({ term, request: null }));
      effects.persist();
      heartbeat(state, effects);
    },
    Append(state, from, { term, prev, entries, commit }, effects) {
      seeTerm(state, term, effects);
      if (term < state.term)
        return effects.send(from, { type: 'Appended', term: state.term, match: 0 });
      Object.assign(state, { role: 'follower', leader: from });
      restartTimeout(effects);
      if (prev > state.log.length) return;
      if (entries.some((entry, i) => state.log[prev + i]?.term !== entry.term)) {
        state.log = [...state.log.slice(0, prev), ...entries];
        effects.persist();
      }
      state.commit = Math.min(state.log.length, Math.max(state.commit, commit));
      effects.send(from, { type: 'Appended', term, match: prev + entries.length });
    },
    Appended(state, from, { term, match }, effects) {
      seeTerm(state, term, effects);
      if (state.role !== 'leader' || term !== state.term) return;
      state.match[from] = Math.max(match, state.match[from] ?? 0);
      if (state.log[match - 1]?.term !== term) return;
      if (!isQuorum(state, (node) => node === effects.self || state.match[node] >= match)) return;
      while (state.commit < match) {
        const { request } = state.log[state.commit++];
        if (request) effects.respond(request, { type: 'ok', value: null });
      }
      if (!isChanging(state) && !membersOf(state).includes(effects.self))
        Object.assign(state, { role: 'follower', leader: null });
    },
  },
  observe(state) {
    return {
      role: state.role,
      epoch: state.term,
      leads: state.role === 'leader',
      leader: state.leader,
      decided: state.commit,
      applied: state.commit,
      electorates: [membersOf(state)],
      log: {
        firstIndex: 1,
        lastIndex: state.log.length,
        termAt: (i) => state.log[i - 1]?.term ?? 0,
      },
    };
  },
};

export const entry = {
  name: 'raft-membership',
  description: 'Raft with single-server membership changes',
  create: () => protocol,
  optionsSchema: z.object({ fixed: z.boolean().default(false) }),
  options: (written) => ({ fixed: written.fixed ?? false }),
  invariants: [
    agreement((state) => state.log.slice(0, state.commit), {
      id: 'membership/state-machine-safety',
    }),
  ],
  mutants: [],
  consistency: 'linearizable',
  searchRequests: (_options, nodes) =>
    nodes.flatMap((node) => [
      { type: 'change-membership', add: node },
      { type: 'change-membership', remove: node },
    ]),
};

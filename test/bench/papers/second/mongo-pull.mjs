/**
 * MongoDB's replication, in which a secondary pulls from any node that is ahead, whatever that
 * node's term. Reads go through the log.
 *
 * The flaw: the primary counts a copy at a node that has already voted in a later term. With
 * `fixed`, it reads the term of an UpdatePosition, and steps down.
 */
import { majority, toOthers } from './cluster.mjs';
import { answer, positionOf } from './requests.mjs';
import { campaign, isAhead, lastOf, seeTerm, restartTimeout } from './elections.mjs';

export const defaultOptions = { fixed: false };

function heartbeat(state, effects) {
  const commit = { index: state.commit, term: state.log[state.commit - 1]?.term ?? 0 };
  toOthers(effects, {
    type: 'Heartbeat',
    term: state.term,
    leads: state.role === 'leader',
    last: lastOf(state.log),
    commit,
  });
  effects.setTimer('heartbeat', 100, 100);
}

const has = (log, { index, term }) => index === 0 || log[index - 1]?.term === term;

function pull(state, effects) {
  if (state.role === 'leader') return;
  effects.send(state.source, { type: 'Pull', last: lastOf(state.log) });
  effects.setTimer('pull', 50, 50);
}

export const protocol = {
  name: 'mongo-pull',
  epochName: 'term',
  durable: ['term', 'votedFor', 'log'],
  start(durable, { fixed }, effects) {
    restartTimeout(effects);
    effects.setTimer('heartbeat', 100, 100);
    const volatile = {
      role: 'follower',
      leader: null,
      source: null,
      votes: [],
      match: {},
      commit: 0,
    };
    return { fixed, term: 0, votedFor: null, log: [], ...volatile, ...durable };
  },
  onTimer: { election: campaign, heartbeat, pull },
  onRequest(state, request, effects) {
    if (state.role !== 'leader')
      return effects.respond(request, {
        type: 'error',
        code: 'LEADER_NOT_FOUND',
        hint: state.leader,
      });
    const at = positionOf(state.log, request);
    if (at >= 0) return at < state.commit ? answer(state.log, at, effects) : undefined;
    state.log.push(Object.freeze({ term: state.term, request }));
    effects.persist();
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
      if (state.votes.length < majority(effects)) return;
      Object.assign(state, { role: 'leader', leader: effects.self, match: {} });
      effects.cancelTimer('election');
      state.log.push(Object.freeze({ term, request: null }));
      effects.persist();
      heartbeat(state, effects);
    },
    Heartbeat(state, from, { term, leads, last, commit }, effects) {
      seeTerm(state, term, effects);
      if (state.role === 'leader') return;
      if (leads && term === state.term) {
        Object.assign(state, { role: 'follower', leader: from });
        restartTimeout(effects);
      }
      if (has(state.log, commit)) state.commit = Math.max(state.commit, commit.index);
      if (state.source === from || !isAhead(last, lastOf(state.log))) return;
      state.source = from;
      pull(state, effects);
    },
    Pull(state, from, { last }, effects) {
      if (isAhead(last, lastOf(state.log))) return;
      // A node on another branch gets the whole oplog, and so rolls back.
      const after = has(state.log, last) ? last.index : 0;
      effects.send(from, {
        type: 'Entries',
        term: state.term,
        last,
        after,
        entries: state.log.slice(after),
      });
    },
    Entries(state, from, { term, last, after, entries }, effects) {
      seeTerm(state, term, effects);
      if (
        state.role === 'leader' ||
        from !== state.source ||
        last.index !== state.log.length ||
        !has(state.log, last)
      )
        return;
      if (entries.length > 0) {
        state.log = [...state.log.slice(0, after), ...entries];
        state.commit = Math.min(state.commit, state.log.length);
        effects.persist();
      }
      if (state.commit === state.log.length) return;
      effects.send(from, {
        type: 'UpdatePosition',
        term: state.term,
        last: lastOf(state.log),
        path: [effects.self],
      });
    },
    UpdatePosition(state, _from, message, effects) {
      const { term, last, path } = message;
      // The flaw is to look only at the position.
      if (state.fixed) seeTerm(state, term, effects);
      if (state.role !== 'leader') {
        if (state.source && !path.includes(state.source))
          effects.send(state.source, { ...message, path: [...path, effects.self] });
        return;
      }
      if (last.term !== state.term) return;
      state.match[path[0]] = Math.max(last.index, state.match[path[0]] ?? 0);
      const copies = () => 1 + Object.values(state.match).filter((n) => n > state.commit).length;
      while (copies() >= majority(effects)) answer(state.log, state.commit++, effects);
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
      log: {
        firstIndex: 1,
        lastIndex: state.log.length,
        termAt: (i) => state.log[i - 1]?.term ?? 0,
      },
    };
  },
};

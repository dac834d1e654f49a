/**
 * A Raft with calls, snapshots, and reads that do not enter the log. A follower asks its leader for
 * the index that a read must see.
 */
import { NoEffect } from 'schism';

export default function createNode({ id, nodes, peers, call, disk }) {
  const saved = disk.read() ?? {};
  const { first, ...state } = saved.state ?? {
    term: 0,
    votedFor: null,
    first: 0,
    log: [],
  };
  let { term, votedFor, log } = state;
  let base = saved.base ?? { index: 0, term: 0, data: {} };
  if (first < base.index) {
    const fits = log[base.index - first - 1]?.term === base.term;
    log = fits ? log.slice(base.index - first) : [];
  }
  let role = 'follower';
  let leader = null;
  let commitIndex = base.index;
  let data = { ...base.data };
  let timer, next, match;
  let waiting = [];
  const sending = new Set();
  const last = () => base.index + log.length;
  const termAt = (index) => (index === base.index ? base.term : log[index - base.index - 1]?.term);
  const isMajority = (others) => others + 1 > nodes.length / 2;
  const save = () => disk.writeSync({ base, state: { term, votedFor, first: base.index, log } });

  function compact(snapshot, tail) {
    disk.writeSync({ ...disk.read(), base: snapshot });
    [base, log] = [snapshot, tail];
    save();
  }

  function wait() {
    clearTimeout(timer);
    timer = setTimeout(campaign, 150 + 150 * Math.random());
  }

  function learn(seen) {
    if (seen <= term) return;
    if (role === 'leader') wait();
    [role, term, votedFor, leader] = ['follower', seen, null, null];
    save();
  }

  /** The reply, or null if there is none or the term has changed. */
  async function ask(peer, message) {
    const asked = term;
    const reply = await call(peer, { ...message, term }).catch(() => null);
    if (reply !== null) learn(reply.term);
    return term === asked ? reply : null;
  }

  function campaign() {
    [role, term, votedFor, leader] = ['candidate', term + 1, id, null];
    save();
    wait();
    let votes = 0;
    peers.forEach(async (peer) => {
      const reply = await ask(peer, { type: 'vote', length: last(), lastTerm: termAt(last()) });
      if (!reply?.ok || role !== 'candidate' || !isMajority(++votes)) return;
      clearTimeout(timer);
      [role, leader] = ['leader', id];
      next = Object.fromEntries(peers.map((one) => [one, last() + 1]));
      match = Object.fromEntries(peers.map((one) => [one, 0]));
      propose(null);
    });
  }

  function propose(command) {
    log.push({ term, command });
    save();
    peers.forEach(replicate);
  }

  /** Whether the peer has answered in this term. */
  async function replicate(peer) {
    if (role !== 'leader') return false;
    const after = next[peer] - 1;
    let reply;
    let upTo = last();
    if (after >= base.index) {
      reply = await ask(peer, {
        type: 'append',
        after,
        afterTerm: termAt(after),
        entries: log.slice(after - base.index),
        commitIndex,
      });
    } else if (sending.has(peer)) return false;
    else {
      sending.add(peer);
      upTo = base.index;
      reply = await ask(peer, { type: 'snapshot', base });
      sending.delete(peer);
    }
    if (reply === null || role !== 'leader') return false;
    if (reply.ok) match[peer] = Math.max(match[peer], upTo);
    next[peer] = Math.max(match[peer], reply.ok ? 0 : reply.commitIndex) + 1;
    const index = [last(), ...Object.values(match)].sort((a, b) => b - a)[nodes.length >> 1];
    if (termAt(index) === term) commit(index);
    return true;
  }

  function commit(upTo) {
    while (commitIndex < upTo) {
      const { command } = log[commitIndex++ - base.index];
      if (command !== null) data[command.key] = command.value;
    }
    const due = waiting.filter(({ index }) => index <= commitIndex);
    waiting = waiting.filter(({ index }) => index > commitIndex);
    for (const { index, resolve } of due) resolve(termAt(index));
    if (commitIndex - base.index < 3) return;
    compact(
      { index: commitIndex, term: termAt(commitIndex), data: { ...data } },
      log.slice(commitIndex - base.index),
    );
  }

  const applied = (index) =>
    index > commitIndex && new Promise((resolve) => waiting.push({ index, resolve }));

  /** The index that a read must see, or null. */
  async function readIndex() {
    if (role !== 'leader' || termAt(commitIndex) !== term) return null;
    const index = commitIndex;
    const answers = await Promise.all(peers.map(replicate));
    return isMajority(answers.filter(Boolean).length) ? index : null;
  }

  function receive(from, message) {
    learn(message.term);
    const reply = (ok) => ({ term, ok, commitIndex });
    if (message.term < term) return reply(false);
    if (message.type === 'index') return readIndex().then((index) => ({ term, index }));
    if (message.type === 'vote') {
      const lead = message.lastTerm - termAt(last()) || message.length - last();
      if (lead < 0 || (votedFor ?? from) !== from) return reply(false);
      votedFor = from;
      save();
      wait();
      return reply(true);
    }
    [role, leader] = ['follower', from];
    wait();
    if (message.type === 'snapshot') {
      const { index, term: ofLast } = message.base;
      if (index > commitIndex) {
        compact(message.base, termAt(index) === ofLast ? log.slice(index - base.index) : []);
        [commitIndex, data] = [index, { ...base.data }];
        commit(index);
      }
      return reply(true);
    }
    const { after, afterTerm, entries } = message;
    if (after >= base.index && termAt(after) !== afterTerm) return reply(false);
    const news = entries.findIndex(
      (entry, i) => after + i >= base.index && termAt(after + i + 1) !== entry.term,
    );
    if (news >= 0) {
      log.splice(after + news - base.index, Infinity, ...entries.slice(news));
      save();
    }
    commit(Math.min(message.commitIndex, after + entries.length));
    return reply(true);
  }

  async function submit({ type, key, value }) {
    if (type === 'get') {
      const index =
        role === 'leader'
          ? await readIndex()
          : leader && (await ask(leader, { type: 'index' }))?.index;
      if (typeof index !== 'number') throw new NoEffect();
      await applied(index);
      return data[key] ?? null;
    }
    if (role !== 'leader') throw new NoEffect();
    const written = term;
    propose({ key, value });
    if ((await applied(last())) !== written) throw new Error('replaced');
  }

  wait();
  setInterval(() => peers.forEach(replicate), 50);
  return {
    receive,
    submit,
    observe: () => ({
      role,
      term,
      votedFor,
      commitIndex,
      log,
      lastApplied: commitIndex,
      appliedData: data,
      snapshot: { lastIncludedIndex: base.index, lastIncludedTerm: base.term },
    }),
  };
}

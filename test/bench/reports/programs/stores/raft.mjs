// Registers on a Raft log. A server answers its client when it applies the client's entry.
import { mistake } from '../../../bugs/switch.ts';

const HEARTBEAT_MS = 80;

export class Raft {
  role = 'follower';
  term = 0;
  votedFor = null;
  leader = null;
  log = [];
  commit = 0;
  values = new Map();
  waiting = new Map();

  constructor(id, peers, send) {
    Object.assign(this, { id, peers, send });
    this.resetTimer();
  }

  request(operation, answer) {
    const tag = `${this.id}/${this.waiting.size}`;
    this.waiting.set(tag, answer);
    const message = { type: 'forward', command: { ...operation, tag } };
    if (this.role === 'leader') this.forward(this.id, message);
    else if (this.leader !== null) this.send(this.leader, message);
  }

  receive(from, message) {
    if (message.term > this.term) {
      if (this.role === 'leader') this.resetTimer();
      Object.assign(this, { role: 'follower', term: message.term, votedFor: null });
    }
    this[message.type](from, message);
  }

  termAt(index) {
    return this.log[index - 1]?.term ?? 0;
  }

  resetTimer() {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.campaign(), 200 + Math.random() * 200);
  }

  campaign() {
    Object.assign(this, { role: 'candidate', term: this.term + 1, votedFor: this.id });
    this.resetTimer();
    const last = { lastIndex: this.log.length, lastTerm: this.termAt(this.log.length) };
    for (const peer of this.peers) this.send(peer, { type: 'elect', term: this.term, ...last });
  }

  isUpToDate({ lastIndex, lastTerm }) {
    const own = this.termAt(this.log.length);
    if (!mistake('longer-log-wins') && lastTerm !== own) return lastTerm > own;
    return mistake('shorter-log-wins') || lastIndex >= this.log.length;
  }

  elect(from, request) {
    const granted =
      request.term === this.term && this.votedFor === null && this.isUpToDate(request);
    if (granted) {
      this.votedFor = from;
      this.resetTimer();
    }
    this.send(from, { type: 'vote', term: this.term, granted });
  }

  /** Among three servers, one other makes a majority. */
  vote(_from, reply) {
    if (this.role !== 'candidate' || reply.term !== this.term) return;
    if (!mistake('refused-vote-counts') && !reply.granted) return;
    this.role = 'leader';
    this.sent = Object.fromEntries(this.peers.map((peer) => [peer, this.log.length]));
    this.heartbeat();
  }

  heartbeat() {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.heartbeat(), HEARTBEAT_MS);
    for (const peer of this.peers) this.replicate(peer);
  }

  forward(_from, { command }) {
    if (this.role !== 'leader') return;
    this.log.push({ term: this.term, ...command });
    this.heartbeat();
  }

  replicate(peer) {
    const { term, commit } = this;
    const prev = this.sent[peer];
    const entries = this.log.slice(prev);
    this.sent[peer] = this.log.length;
    this.send(peer, { type: 'append', term, prev, prevTerm: this.termAt(prev), commit, entries });
  }

  append(from, { term, prev, prevTerm, commit, entries }) {
    const reply = (ok, index) => this.send(from, { type: 'stored', term: this.term, ok, index });
    if (term < this.term) return reply(false, this.commit);
    Object.assign(this, { role: 'follower', leader: from });
    this.resetTimer();
    if (mistake('commits-before-check')) this.apply(Math.min(commit, this.log.length));
    if (prev > this.log.length) return reply(false, this.log.length);
    if (!mistake('previous-term-unchecked') && this.termAt(prev) !== prevTerm) {
      return reply(false, prev - 1);
    }
    if (mistake('conflict-kept')) {
      this.log.push(...entries.slice(this.log.length - prev).map((entry) => ({ ...entry })));
      entries.forEach((entry, i) => (this.log[prev + i].term = entry.term));
    } else if (entries.some((entry, i) => this.termAt(prev + i + 1) !== entry.term)) {
      this.log = [...this.log.slice(0, prev), ...entries];
    }
    this.apply(Math.min(commit, prev + entries.length));
    return reply(true, prev + entries.length);
  }

  stored(from, { term, ok, index }) {
    if (this.role !== 'leader' || term !== this.term) return;
    if (!ok) {
      this.sent[from] = index;
      this.replicate(from);
    } else if (this.termAt(index) === term) this.apply(index);
  }

  apply(upTo) {
    while (this.commit < upTo) {
      const { key, value, tag } = this.log[this.commit++];
      if (value !== undefined) this.values.set(key, value);
      this.waiting.get(tag)?.(this.values.get(key) ?? null);
      if (this.waiting.has(tag)) this.waiting.set(tag, null);
    }
  }
}

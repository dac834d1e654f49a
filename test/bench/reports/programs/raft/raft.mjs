// A Raft server, in which a switch selects one mistake.
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { observe } from 'schism/observe';
import { mistake } from '../../../bugs/switch.ts';

const HEARTBEAT_MS = 75;
const BATCH = 2;

export class Raft {
  id = hostname();
  peers = process.env.SERVERS.split(',').filter((name) => name !== this.id);
  role = 'follower';
  term = 0;
  votedFor = null;
  log = [];
  commitIndex = 0;

  constructor(send) {
    this.send = (to, message) => send(to, { ...message, from: this.id });
    if (existsSync('raft.json')) Object.assign(this, JSON.parse(readFileSync('raft.json', 'utf8')));
    this.resetElectionTimer();
    this.publish();
  }

  /** Returns the reply, if the message has one. */
  receive(message) {
    if (message.term > this.term) this.stepDown(message.term);
    const reply = this[`on${message.type}`](message);
    this.publish();
    return reply && { ...reply, from: this.id };
  }

  publish() {
    const { role, term, commitIndex, log } = this;
    observe({ role, term, commitIndex, log });
  }

  persist() {
    const { term, votedFor, log } = this;
    writeFileSync('raft.tmp', JSON.stringify({ term, votedFor, log }));
    renameSync('raft.tmp', 'raft.json');
  }

  termAt(index) {
    return this.log[index - 1]?.term ?? 0;
  }

  isMajority(count) {
    return count * 2 > this.peers.length + 1;
  }

  resetElectionTimer() {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.campaign(), 200 + Math.random() * 200);
  }

  stepDown(term) {
    if (!mistake('raft-role-kept')) {
      if (this.role === 'leader') this.resetElectionTimer();
      this.role = 'follower';
    }
    this.term = term;
    this.votedFor = null;
    this.persist();
  }

  campaign() {
    this.role = 'candidate';
    this.term++;
    this.votedFor = mistake('raft-own-vote-forgotten') ? null : this.id;
    this.votes = new Set([this.id]);
    this.persist();
    this.resetElectionTimer();
    const lastLogIndex = this.log.length;
    const lastLogTerm = this.termAt(lastLogIndex);
    for (const peer of this.peers) {
      this.send(peer, { type: 'RequestVote', term: this.term, lastLogIndex, lastLogTerm });
    }
    this.publish();
  }

  isUpToDate({ lastLogIndex, lastLogTerm }) {
    if (!mistake('raft-longer-log-wins')) {
      const ownTerm = this.termAt(this.log.length);
      if (lastLogTerm !== ownTerm) return lastLogTerm > ownTerm;
    }
    return lastLogIndex >= this.log.length;
  }

  onRequestVote(request) {
    const isFree = this.votedFor === null || this.votedFor === request.from;
    const voteGranted = request.term === this.term && isFree && this.isUpToDate(request);
    if (voteGranted) {
      this.votedFor = request.from;
      this.persist();
      this.resetElectionTimer();
    }
    return { type: 'RequestVoteReply', term: this.term, voteGranted };
  }

  onRequestVoteReply(reply) {
    if (this.role !== 'candidate' || !reply.voteGranted) return;
    if (!mistake('raft-stale-vote') && reply.term !== this.term) return;
    this.votes.add(reply.from);
    if (!this.isMajority(this.votes.size)) return;
    this.role = 'leader';
    this.nextIndex = Object.fromEntries(this.peers.map((peer) => [peer, this.log.length + 1]));
    this.matchIndex = Object.fromEntries(this.peers.map((peer) => [peer, 0]));
    this.heartbeat();
  }

  heartbeat() {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.heartbeat(), HEARTBEAT_MS);
    for (const peer of this.peers) this.replicate(peer);
  }

  replicate(peer) {
    const prevLogIndex = this.nextIndex[peer] - 1;
    this.send(peer, {
      type: 'AppendEntries',
      term: this.term,
      leaderId: this.id,
      entries: this.log.slice(prevLogIndex, prevLogIndex + BATCH),
      prevLogIndex,
      prevLogTerm: this.termAt(prevLogIndex),
      leaderCommit: this.commitIndex,
    });
  }

  onAppendEntries(request) {
    const { prevLogIndex, entries, leaderCommit } = request;
    const refusal = { type: 'AppendEntriesReply', term: this.term, success: false };
    if (!mistake('raft-old-leader-obeyed') && request.term < this.term) return refusal;
    this.role = 'follower';
    this.resetElectionTimer();
    if (prevLogIndex > this.log.length) return refusal;
    if (
      !mistake('raft-previous-term-unchecked') &&
      this.termAt(prevLogIndex) !== request.prevLogTerm
    ) {
      return refusal;
    }
    if (mistake('raft-truncates-always')) {
      this.log = [...this.log.slice(0, prevLogIndex), ...entries];
    } else if (mistake('raft-conflict-kept')) {
      this.log = [...this.log, ...entries.slice(this.log.length - prevLogIndex)];
    } else {
      const fresh = entries.findIndex(({ term }, i) => this.termAt(prevLogIndex + i + 1) !== term);
      if (fresh >= 0) this.log = [...this.log.slice(0, prevLogIndex), ...entries];
    }
    if (!mistake('raft-entries-not-persisted')) this.persist();
    const matchIndex = prevLogIndex + entries.length;
    this.commitIndex = Math.max(this.commitIndex, Math.min(leaderCommit, matchIndex));
    return { type: 'AppendEntriesReply', term: this.term, success: true, matchIndex };
  }

  onAppendEntriesReply(reply) {
    const peer = reply.from;
    if (this.role !== 'leader' || reply.term !== this.term) return;
    if (!reply.success) {
      this.nextIndex[peer] = Math.max(1, this.nextIndex[peer] - 1);
      this.replicate(peer);
      return;
    }
    const stored = mistake('raft-match-is-own-length') ? this.log.length : reply.matchIndex;
    this.matchIndex[peer] = Math.max(this.matchIndex[peer], stored);
    this.nextIndex[peer] = this.matchIndex[peer] + 1;
    this.advanceCommitIndex();
  }

  advanceCommitIndex() {
    for (let index = this.log.length; index > this.commitIndex; index--) {
      if (!mistake('raft-figure-8') && this.termAt(index) !== this.term) return;
      const copies = this.peers.filter((peer) => this.matchIndex[peer] >= index).length + 1;
      if (this.isMajority(copies)) this.commitIndex = index;
    }
  }

  onCommand({ command }) {
    if (this.role !== 'leader') return;
    this.log = [...this.log, { term: this.term, command }];
    this.persist();
    for (const peer of this.peers) this.replicate(peer);
  }
}

// A Raft in the style of public libraries: callbacks, events, asynchronous storage, a method for
// each RPC, and snapshots that are streamed in chunks. `bugs` has names from `classes/bugs.ts`.
import { EventEmitter } from 'node:events';
import { Log } from './log.mjs';
import { Peer } from './peer.mjs';

const HEARTBEAT_MS = 50;
const ELECTION_MS = 150;
const SNAPSHOT_EVERY = 3;

export class Raft extends EventEmitter {
  role = 'follower';
  term = 0;
  votedFor = null;
  commitIndex = 0;
  log = new Log();
  #tasks = [];
  #followers = [];
  #chunks = [];
  #timer;

  constructor({ id, peers, transport, store, bugs }) {
    super();
    Object.assign(this, { id, peers, transport, store, bugs });
  }

  start(done) {
    this.store.load((saved) => {
      if (saved !== null) {
        this.term = saved.term;
        this.votedFor = saved.votedFor;
        this.log = new Log(saved.snapshot, saved.entries);
        this.commitIndex = this.log.base;
      }
      this.on('stored', () => this.#advanceCommit());
      this.#follow();
      done();
    });
  }

  /** Runs one task at a time, so that no task sees a state that is not stored yet. */
  enqueue(task) {
    if (this.#tasks.push(task) === 1) this.#runNext();
  }

  #runNext() {
    this.#tasks[0](() => {
      if (this.#tasks.length === 1) return void this.#tasks.shift();
      setImmediate(() => {
        this.#tasks.shift();
        this.#runNext();
      });
    });
  }

  handle(type, args, reply) {
    this.enqueue((done) => {
      const answer = (fields) => {
        reply({ term: this.term, ...fields });
        done();
      };
      if (args.term < this.term) return answer({ success: false });
      this.seeTerm(args.term, () => this[type](args, answer));
    });
  }

  seeTerm(term, done) {
    if (term <= this.term) return done();
    this.term = term;
    this.votedFor = null;
    if (this.role !== 'follower') this.#follow();
    this.#save(done);
  }

  command(command) {
    this.enqueue((done) => (this.role === 'leader' ? this.#append(command, done) : done()));
  }

  requestVote({ candidateId, lastLogIndex, lastLogTerm }, answer) {
    const { lastIndex, lastTerm } = this.log;
    const lead = lastLogTerm - lastTerm || lastLogIndex - lastIndex;
    const isFree = this.votedFor === null || this.votedFor === candidateId;
    if (lead < 0 || !(isFree || this.bugs.has('votes-twice'))) return answer({ success: false });
    this.votedFor = candidateId;
    this.#follow();
    this.#save(() => answer({ success: true }));
  }

  appendEntries({ prevLogIndex, prevLogTerm, entries, leaderCommit }, answer) {
    const { log, bugs } = this;
    this.#follow();
    const isKnown = prevLogIndex >= log.base && prevLogIndex <= log.lastIndex;
    const matches = log.termAt(prevLogIndex) === prevLogTerm || bugs.has('previous-term-unchecked');
    if (!isKnown || !matches) return answer({ success: false, commitIndex: this.commitIndex });
    const commit = () => {
      this.#commit(Math.min(leaderCommit, prevLogIndex + entries.length));
      answer({ success: true });
    };
    if (!log.merge(prevLogIndex, entries)) return commit();
    if (!bugs.has('replies-before-save')) return this.#save(commit);
    this.#save(() => {});
    commit();
  }

  installSnapshot({ lastIncludedIndex, lastIncludedTerm, offset, data, done }, answer) {
    const { bugs } = this;
    this.#follow();
    if (offset === 0 && !bugs.has('chunks-kept')) this.#chunks = [];
    if (this.#chunks.length !== offset) return answer({ success: false });
    if (offset > 0 && this.#chunks[0].index !== lastIncludedIndex)
      return answer({ success: false });
    this.#chunks.push({ index: lastIncludedIndex, data });
    if (!done) return answer({ success: true });
    const commands = this.#chunks.splice(0).flatMap((chunk) => chunk.data);
    if (lastIncludedIndex <= this.commitIndex) return answer({ success: true });
    const term = bugs.has('snapshot-has-current-term') ? this.term : lastIncludedTerm;
    this.log.install({ lastIncludedIndex, lastIncludedTerm: term, commands });
    this.commitIndex = lastIncludedIndex;
    this.#save(() => answer({ success: true }));
  }

  #follow() {
    this.role = 'follower';
    for (const follower of this.#followers.splice(0)) follower.stop();
    clearTimeout(this.#timer);
    const timer = setTimeout(
      () => this.enqueue((done) => (timer === this.#timer ? this.#campaign(done) : done())),
      ELECTION_MS * (1 + Math.random()),
    );
    this.#timer = timer;
  }

  #campaign(done) {
    this.#follow();
    this.role = 'candidate';
    this.votedFor = this.id;
    const term = ++this.term;
    const { lastIndex: lastLogIndex, lastTerm: lastLogTerm } = this.log;
    const args = { term, candidateId: this.id, lastLogIndex, lastLogTerm };
    let votes = 1;
    const onReply = (reply, next) => {
      const isCurrent = this.term === term || this.bugs.has('counts-old-votes');
      if (reply?.success !== true || !isCurrent || this.role !== 'candidate') return next();
      return ++votes > (this.peers.length + 1) / 2 ? this.#lead(next) : next();
    };
    this.#save(() => {
      for (const peer of this.peers) this.invoke(peer, 'requestVote', args, onReply);
      done();
    });
  }

  /** `onReply` runs as a task. It gets null after a timeout. */
  invoke(peer, type, args, onReply) {
    this.transport.invoke(peer, type, args, (reply) =>
      this.enqueue((done) => this.seeTerm(reply?.term ?? 0, () => onReply(reply, done))),
    );
  }

  #lead(done) {
    this.role = 'leader';
    this.#followers = this.peers.map((id) => new Peer(this, id));
    clearTimeout(this.#timer);
    this.#timer = setInterval(() => this.#replicate(), HEARTBEAT_MS);
    this.#append(null, done);
  }

  #append(command, done) {
    this.log.entries.push({ term: this.term, command });
    this.#save(() => {
      this.#replicate();
      done();
    });
  }

  #replicate() {
    for (const follower of this.#followers) follower.replicate();
  }

  #advanceCommit() {
    const stored = [this.log.lastIndex, ...this.#followers.map(({ matchIndex }) => matchIndex)];
    const index = stored.toSorted((a, b) => b - a)[stored.length >> 1];
    if (this.log.termAt(index) === this.term) this.#commit(index);
  }

  #commit(index) {
    this.commitIndex = Math.max(this.commitIndex, index);
    if (this.commitIndex - this.log.base >= SNAPSHOT_EVERY) this.log.compact(this.commitIndex);
  }

  #save(done) {
    const { term, votedFor, log } = this;
    this.store.save({ term, votedFor, snapshot: log.snapshot, entries: log.entries }, done);
  }
}

// What a leader knows of one follower, and sends to it.
import { Readable, Writable } from 'node:stream';

const COMMANDS_PER_CHUNK = 2;

export class Peer {
  matchIndex = 0;
  #isStopped = false;
  #isInstalling = false;

  constructor(raft, id) {
    this.raft = raft;
    this.id = id;
    this.term = raft.term;
    this.nextIndex = raft.log.lastIndex + 1;
  }

  stop() {
    this.#isStopped = true;
  }

  replicate() {
    const { raft, term } = this;
    const { log, commitIndex: leaderCommit } = raft;
    const prevLogIndex = this.nextIndex - 1;
    const isCompacted = prevLogIndex < log.base;
    if (isCompacted && raft.bugs.has('reads-compacted-entry') && this.matchIndex > 0) {
      throw new Error(`there is no entry ${prevLogIndex}`);
    }
    if (isCompacted) return this.#sendSnapshot(log.snapshot);
    const entries = log.after(prevLogIndex);
    const prevLogTerm = log.termAt(prevLogIndex);
    const args = { term, leaderId: raft.id, prevLogIndex, prevLogTerm, entries, leaderCommit };
    raft.invoke(this.id, 'appendEntries', args, (reply, done) => {
      if (reply?.success === true) this.#hasStored(prevLogIndex + entries.length);
      else if (reply?.commitIndex !== undefined) this.nextIndex = reply.commitIndex + 1;
      done();
    });
  }

  #hasStored(index) {
    if (this.#isStopped) return;
    this.matchIndex = Math.max(this.matchIndex, index);
    this.nextIndex = Math.max(this.nextIndex, index + 1);
    this.raft.emit('stored', this.id);
  }

  #sendSnapshot(snapshot) {
    if (this.#isInstalling) return;
    this.#isInstalling = true;
    const { raft, term } = this;
    const write = (chunk, _encoding, next) => {
      raft.invoke(this.id, 'installSnapshot', { term, ...chunk }, (reply, done) => {
        next(reply?.success === true && !this.#isStopped ? null : new Error('not installed'));
        done();
      });
    };
    Readable.from(chunksOf(snapshot))
      .pipe(new Writable({ objectMode: true, write }))
      .on('error', () => (this.#isInstalling = false))
      .on('finish', () => {
        this.#isInstalling = false;
        raft.enqueue((done) => {
          this.#hasStored(snapshot.lastIncludedIndex);
          done();
        });
      });
  }
}

function* chunksOf({ commands, ...position }) {
  for (let offset = 0; offset * COMMANDS_PER_CHUNK < commands.length; offset++) {
    const end = (offset + 1) * COMMANDS_PER_CHUNK;
    const data = commands.slice(end - COMMANDS_PER_CHUNK, end);
    yield { ...position, offset, data, done: end >= commands.length };
  }
}

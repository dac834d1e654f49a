// A solution of the Raft course. `mistakes.ts` changes single lines of it.
import type {
  AppendEntries,
  AppendEntriesReply,
  Command,
  Entry,
} from '../../examples/raft-course/types.ts';
import type { Host, InstallSnapshot, Machine, Message } from '../../examples/raft-course/types.ts';
import type { RequestVote, Role, Snapshot } from '../../examples/raft-course/types.ts';

export class Raft {
  role: Role = 'follower';
  currentTerm = 0;
  log: Entry[] = [];
  snapshot: Snapshot | null = null;
  commitIndex = 0;
  lastApplied = 0;
  machine: Machine = { counter: 0, sessions: {} };

  private readonly host: Host;
  private votedFor: string | null = null;
  private votes: string[] = [];
  private readonly nextIndex = new Map<string, number>();
  private readonly matchIndex = new Map<string, number>();

  constructor(host: Host) {
    this.host = host;
    const saved = host.load();
    if (saved === null) return;
    this.currentTerm = saved.currentTerm;
    this.votedFor = saved.votedFor;
    this.log = saved.log;
    if (saved.snapshot !== null) this.restore(saved.snapshot);
  }

  onElectionTimeout(): void {
    this.role = 'candidate';
    this.currentTerm++;
    this.votedFor = this.host.id;
    this.votes = [];
    this.save();
    const { currentTerm: term, lastIndex: lastLogIndex } = this;
    const lastLogTerm = this.termAt(lastLogIndex);
    for (const peer of this.host.peers) {
      this.host.send(peer, { type: 'RequestVote', term, lastLogIndex, lastLogTerm });
    }
    this.countVote(this.host.id);
  }

  onHeartbeat(): void {
    for (const peer of this.host.peers) this.replicate(peer);
  }

  onCommand(command: Command): void {
    if (this.role === 'leader') this.append(command);
  }

  onMessage(from: string, message: Message): void {
    if (message.term > this.currentTerm) {
      this.currentTerm = message.term;
      this.role = 'follower';
      this.votedFor = null;
      this.save();
    }
    const isCurrent = message.term === this.currentTerm;
    if (message.type === 'RequestVote') this.onRequestVote(from, message);
    else if (message.type === 'RequestVoteReply') {
      if (isCurrent && message.voteGranted && this.role === 'candidate') this.countVote(from);
    } else if (message.type === 'AppendEntriesReply') {
      if (isCurrent && this.role === 'leader') this.onAppendEntriesReply(from, message);
    } else if (isCurrent) {
      this.role = 'follower';
      this.host.resetElectionTimer();
      if (message.type === 'AppendEntries') this.onAppendEntries(from, message);
      else this.onInstallSnapshot(from, message);
    } else this.reply(from, false, 0);
  }

  private onRequestVote(from: string, { term, lastLogIndex, lastLogTerm }: RequestVote): void {
    const ownTerm = this.termAt(this.lastIndex);
    const isAsLong = lastLogIndex >= this.lastIndex;
    const isUpToDate = lastLogTerm > ownTerm || (lastLogTerm === ownTerm && isAsLong);
    const isFree = this.votedFor === null || this.votedFor === from;
    const voteGranted = term === this.currentTerm && isFree && isUpToDate;
    if (voteGranted) {
      this.votedFor = from;
      this.save();
      this.host.resetElectionTimer();
    }
    this.host.send(from, { type: 'RequestVoteReply', term: this.currentTerm, voteGranted });
  }

  private countVote(from: string): void {
    if (!this.votes.includes(from)) this.votes.push(from);
    if (!this.isMajority(this.votes.length)) return;
    this.role = 'leader';
    for (const peer of this.host.peers) {
      this.nextIndex.set(peer, this.lastIndex + 1);
      this.matchIndex.set(peer, 0);
    }
    this.append(null);
  }

  private append(command: Command | null): void {
    this.log.push({ term: this.currentTerm, command });
    this.save();
    this.onHeartbeat();
    this.advanceCommit();
  }

  private replicate(peer: string): void {
    const { currentTerm: term, commitIndex: leaderCommit, snapshot, host } = this;
    const prevLogIndex = (this.nextIndex.get(peer) ?? 1) - 1;
    if (snapshot !== null && prevLogIndex < this.base) {
      return host.send(peer, { type: 'InstallSnapshot', term, snapshot });
    }
    const start = prevLogIndex - this.base;
    const entries = this.log.slice(start, start + host.maxEntries);
    const prevLogTerm = this.termAt(prevLogIndex);
    const type = 'AppendEntries';
    host.send(peer, { type, term, prevLogIndex, prevLogTerm, entries, leaderCommit });
  }

  private onAppendEntries(from: string, message: AppendEntries): void {
    const { prevLogIndex, prevLogTerm, entries, leaderCommit } = message;
    // The snapshot is committed, so it matches every leader's log.
    if (prevLogIndex < this.base) return this.reply(from, true, this.base);
    if (this.termAt(prevLogIndex) !== prevLogTerm) {
      return this.reply(from, false, Math.min(prevLogIndex, this.lastIndex + 1));
    }
    const known = entries.findIndex(({ term }, i) => this.termAt(prevLogIndex + 1 + i) !== term);
    if (known >= 0) {
      this.log = [...this.log.slice(0, prevLogIndex + known - this.base), ...entries.slice(known)];
      this.save();
    }
    const lastNew = prevLogIndex + entries.length;
    this.commit(Math.min(leaderCommit, lastNew));
    this.reply(from, true, lastNew);
  }

  private onAppendEntriesReply(from: string, { success, index }: AppendEntriesReply): void {
    const match = Math.max(this.matchIndex.get(from) ?? 0, success ? index : 0);
    const before = this.nextIndex.get(from) ?? 1;
    // Index 0 answers a request of an earlier term, and says nothing about the log.
    const next = Math.max(match + 1, success || index === 0 ? before : Math.min(before, index));
    this.matchIndex.set(from, match);
    this.nextIndex.set(from, next);
    this.advanceCommit();
    if (next !== before && next <= this.lastIndex) this.replicate(from);
  }

  private advanceCommit(): void {
    for (let index = this.lastIndex; index > this.commitIndex; index--) {
      if (this.termAt(index) !== this.currentTerm) return;
      const copies = 1 + [...this.matchIndex.values()].filter((match) => match >= index).length;
      if (this.isMajority(copies)) return this.commit(index);
    }
  }

  private commit(index: number): void {
    this.commitIndex = Math.max(this.commitIndex, index);
    while (this.lastApplied < this.commitIndex) {
      const command = this.log[this.lastApplied++ - this.base]?.command ?? null;
      if (command !== null) this.apply(command);
    }
    if (this.lastApplied - this.base < this.host.snapshotEvery) return;
    const [lastIncludedIndex, lastIncludedTerm] = [this.lastApplied, this.termAt(this.lastApplied)];
    this.log = this.log.slice(lastIncludedIndex - this.base);
    this.snapshot = { lastIncludedIndex, lastIncludedTerm, machine: structuredClone(this.machine) };
    this.save();
  }

  private apply(command: Command): void {
    const { machine } = this;
    const { type, client, sequence } = command;
    if (sequence > (machine.sessions[client]?.sequence ?? 0)) {
      if (type === 'add') machine.counter++;
      machine.sessions[client] = { sequence, answer: machine.counter };
    }
    const session = machine.sessions[client];
    if (this.role === 'leader' && session?.sequence === sequence) {
      this.host.answer(command, session.answer);
    }
  }

  private onInstallSnapshot(from: string, { snapshot }: InstallSnapshot): void {
    const { lastIncludedIndex: index, lastIncludedTerm: term } = snapshot;
    if (index > this.commitIndex) {
      this.log = this.termAt(index) === term ? this.log.slice(index - this.base) : [];
      this.restore(snapshot);
      this.save();
    }
    this.reply(from, true, index);
  }

  private restore(snapshot: Snapshot): void {
    this.snapshot = snapshot;
    this.machine = structuredClone(snapshot.machine);
    this.commitIndex = this.lastApplied = snapshot.lastIncludedIndex;
  }

  private reply(to: string, success: boolean, index: number): void {
    this.host.send(to, { type: 'AppendEntriesReply', term: this.currentTerm, success, index });
  }

  private save(): void {
    const { currentTerm, votedFor, log, snapshot } = this;
    this.host.save({ currentTerm, votedFor, log, snapshot });
  }

  private isMajority(count: number): boolean {
    return 2 * count > this.host.peers.length + 1;
  }

  private get base(): number {
    return this.snapshot?.lastIncludedIndex ?? 0;
  }

  private get lastIndex(): number {
    return this.base + this.log.length;
  }

  /** -1 where the log has no entry. */
  private termAt(index: number): number {
    if (index === this.base) return this.snapshot?.lastIncludedTerm ?? 0;
    return this.log[index - this.base - 1]?.term ?? -1;
  }
}

// Given: the messages of Figures 2 and 13 of the extended Raft paper, and what a server may call.

export type Role = 'follower' | 'candidate' | 'leader';

/** The replicated state is one counter. A retry has the same client and sequence number. */
export interface Command {
  readonly type: 'add' | 'read';
  readonly client: string;
  readonly sequence: number;
}

export interface Entry {
  readonly term: number;
  /** Null in a no-op entry. */
  readonly command: Command | null;
}

export interface Machine {
  counter: number;
  /** For stage 6: the latest command of each client, and the answer that it got. */
  sessions: Record<string, { readonly sequence: number; readonly answer: number }>;
}

export interface Snapshot {
  readonly lastIncludedIndex: number;
  readonly lastIncludedTerm: number;
  readonly machine: Machine;
}

export interface RequestVote {
  readonly type: 'RequestVote';
  readonly term: number;
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
}

export interface RequestVoteReply {
  readonly type: 'RequestVoteReply';
  readonly term: number;
  readonly voteGranted: boolean;
}

export interface AppendEntries {
  readonly type: 'AppendEntries';
  readonly term: number;
  readonly prevLogIndex: number;
  readonly prevLogTerm: number;
  readonly entries: readonly Entry[];
  readonly leaderCommit: number;
}

/** Also the reply to InstallSnapshot. */
export interface AppendEntriesReply {
  readonly type: 'AppendEntriesReply';
  readonly term: number;
  readonly success: boolean;
  /**
   * Replies may be late or duplicated, so each says what it is about. With success: the last index
   * that matches the leader's log. Without: the index that the leader should send next.
   */
  readonly index: number;
}

export interface InstallSnapshot {
  readonly type: 'InstallSnapshot';
  readonly term: number;
  readonly snapshot: Snapshot;
}

export type Message =
  | RequestVote
  | RequestVoteReply
  | AppendEntries
  | AppendEntriesReply
  | InstallSnapshot;

export interface Saved {
  readonly currentTerm: number;
  readonly votedFor: string | null;
  readonly log: Entry[];
  readonly snapshot: Snapshot | null;
}

export interface Host {
  readonly id: string;
  /** The other servers. */
  readonly peers: readonly string[];
  /** Send at most this many entries in one message. */
  readonly maxEntries: number;
  /** Take a snapshot when this many entries of the log have been applied. */
  readonly snapshotEvery: number;
  /** A message may be lost, late, duplicated or overtaken. */
  send(to: string, message: Message): void;
  /** Answers a client with the value of the counter after its command. */
  answer(command: Command, counter: number): void;
  /** Postpones `onElectionTimeout` to a random time, 150 to 300 ms from now. */
  resetElectionTimer(): void;
  /** Replaces what is on the disk, atomically, and returns when that is durable. */
  save(state: Saved): void;
  /** What was last saved; null on the first start. */
  load(): Saved | null;
}

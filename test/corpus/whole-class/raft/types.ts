/** The messages, entries and options of the Raft. */
import type { RaftBug } from '../bugs.ts';
import type { Storage } from '../storage.ts';

export type Payload<C> =
  | { kind: 'command'; command: C }
  | { kind: 'members'; members: string[] }
  | { kind: 'noop' };

export type Entry<C> = Payload<C> & { term: number };

export interface Snapshot {
  index: number;
  term: number;
  members: string[];
  state: string;
}

export interface RequestVote {
  type: 'requestVote';
  term: number;
  lastIndex: number;
  lastTerm: number;
}

export interface Vote {
  type: 'vote';
  term: number;
  granted: boolean;
}

export interface Append<C> {
  type: 'append';
  term: number;
  prevIndex: number;
  prevTerm: number;
  entries: Entry<C>[];
  commit: number;
}

export interface Appended {
  type: 'appended';
  term: number;
  success: boolean;
  /** The last index that matches or, after a refusal, that may match. */
  index: number;
}

interface InstallSnapshot {
  type: 'installSnapshot';
  term: number;
  snapshot: Snapshot;
}

export type Message<C> = RequestVote | Vote | Append<C> | Appended | InstallSnapshot;

/** What a leader knows of one follower. */
export interface Progress {
  next: number;
  match: number;
  installing: boolean;
}

export interface Options<C> {
  id: string;
  /** The founding members. A server that joins later gets the same list, and is not in it. */
  members: string[];
  send: (to: string, message: Message<C>) => void;
  storage: Storage;
  /** Gets committed commands in order. After a restart, it gets those since the snapshot again. */
  apply: (command: C, index: number) => void;
  /** Replaces the application's state by one that some server passed to `snapshot`. */
  restore?: (state: string, index: number) => void;
  bugs?: ReadonlySet<RaftBug>;
}

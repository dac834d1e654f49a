/**
 * The messages of the three phases (Paxos Made Simple §2.2, §2.3), heartbeats and catch-up. Each
 * reply is a separate message.
 */
import type { Command, Effects, NodeId, RequestId } from '../../sim/engine/index.ts';
import type { MachineSnapshot } from '../common/index.ts';
import { describeBallot, type Ballot } from './ballot.ts';
import type { MultiPaxosNoteKind } from './note-kinds.ts';

/** A client request as stored in a value. `stamp` is the leader's clock (ms) when it arrived. */
export interface LoggedRequest extends RequestId {
  readonly command: Command;
  readonly stamp: number;
}

/** What can be chosen in a slot. Immutable: it is shared between nodes. */
export interface Value {
  /** The ballot under which it was first proposed. With the slot, this identifies the value. */
  readonly origin: Ballot;
  /** Null in the no-op that fills a gap. */
  readonly request: LoggedRequest | null;
  /** The new acceptors from `activeFrom` on, if this value changes the configuration. */
  readonly acceptors?: readonly NodeId[];
}

/** A ballot and a value: what an acceptor accepts. */
export interface Proposal {
  readonly ballot: Ballot;
  readonly value: Value;
}

export interface SlotProposal extends Proposal {
  readonly slot: number;
}

/** The acceptors of the slots starting at `from`. */
export interface Configuration {
  readonly from: number;
  readonly acceptors: readonly NodeId[];
}

/** Phase 1a, for `slot` and all later slots at once (Paxos Made Simple §3). */
export interface Prepare {
  readonly type: 'Prepare';
  readonly ballot: Ballot;
  readonly slot: number;
}

/** Phase 1b: a promise to accept nothing below `ballot`, with the proposals accepted so far. */
export interface Promised {
  readonly type: 'Promised';
  readonly ballot: Ballot;
  /** All slots up to here are decided, and the acceptor has compacted them. */
  readonly base: number;
  /** The sender's decided prefix. */
  readonly decided: number;
  /** The first reported slot, copied from the Prepare. */
  readonly slot: number;
  readonly accepted: readonly SlotProposal[];
}

/** Phase 2a. */
export interface Accept extends SlotProposal {
  readonly type: 'Accept';
}

/** Phase 2b. */
export interface Accepted {
  readonly type: 'Accepted';
  readonly ballot: Ballot;
  readonly slot: number;
}

/** The reply to a Prepare, Accept or Heartbeat whose ballot is outdated. */
export interface Rejected {
  readonly type: 'Rejected';
  readonly ballot: Ballot;
  readonly promised: Ballot;
}

/** Phase 3: the distinguished learner tells the others what is chosen (Paxos Made Simple §2.3). */
export interface Learn extends SlotProposal {
  readonly type: 'Learn';
}

/** `round` numbers a leader's heartbeats. A lease grant names the round that it answers. */
export interface Heartbeat {
  readonly type: 'Heartbeat';
  readonly ballot: Ballot;
  readonly decided: number;
  readonly round: number;
}

/** A lease grant: the sender promises no other proposer until it expires (Paxos Made Live §5.2). */
export interface Granted {
  readonly type: 'Granted';
  readonly ballot: Ballot;
  readonly round: number;
}

/** Requests the chosen values of `slot` and later slots. */
export interface CatchUp {
  readonly type: 'CatchUp';
  readonly slot: number;
}

/** The reply to a CatchUp. Without values, it announces that the sender has some. */
export interface CaughtUp {
  readonly type: 'CaughtUp';
  readonly chosen: readonly SlotProposal[];
  readonly decided: number;
}

/** Sent in place of slots that have been compacted. */
export interface InstallSnapshot {
  readonly type: 'InstallSnapshot';
  readonly snapshot: Snapshot;
  readonly decided: number;
}

/** The state after `slot`. Frozen: it is shared between worlds and disks. */
export interface Snapshot {
  readonly slot: number;
  /** The origin of the value chosen in `slot`. */
  readonly origin: Ballot;
  readonly machine: MachineSnapshot;
  /** The configurations that later slots still need, oldest first. */
  readonly configurations: readonly Configuration[];
}

export type MultiPaxosMessage =
  | Prepare
  | Promised
  | Accept
  | Accepted
  | Rejected
  | Learn
  | Heartbeat
  | Granted
  | CatchUp
  | CaughtUp
  | InstallSnapshot;

/** `lease` expires an acceptor's grant. `master` expires the leader's lease. */
export type MultiPaxosTimer = 'election' | 'heartbeat' | 'lease' | 'master';

export type MultiPaxosEffects = Effects<MultiPaxosMessage, MultiPaxosTimer, MultiPaxosNoteKind>;

/** A one-line summary of a message, for traces and golden tests. */
export function describeMessage(message: MultiPaxosMessage): string {
  switch (message.type) {
    case 'Prepare':
      return `ballot=${describeBallot(message.ballot)} slots=${message.slot}..`;
    case 'Promised': {
      const { ballot, base, decided, accepted } = message;
      const reported = accepted.map((one) => `${one.slot}@${describeBallot(one.ballot)}`);
      const forgotten = base > 0 ? ` base=${base}` : '';
      const known = `decided=${decided}${forgotten}`;
      return `ballot=${describeBallot(ballot)} ${known} accepted=${reported.join(',') || 'none'}`;
    }
    case 'Accept':
    case 'Accepted':
    case 'Learn':
      return `ballot=${describeBallot(message.ballot)} slot=${message.slot}`;
    case 'Rejected': {
      const { ballot, promised } = message;
      return `ballot=${describeBallot(ballot)} promised=${describeBallot(promised)}`;
    }
    case 'Heartbeat':
      return `ballot=${describeBallot(message.ballot)} decided=${message.decided}`;
    case 'Granted':
      return `ballot=${describeBallot(message.ballot)} round=${message.round}`;
    case 'CatchUp':
      return `slots=${message.slot}..`;
    case 'CaughtUp':
      return `+${message.chosen.length} decided=${message.decided}`;
    case 'InstallSnapshot':
      return `slot=${message.snapshot.slot} decided=${message.decided}`;
  }
}

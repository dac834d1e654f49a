/** A node's state, grouped by role. */
import type { NodeId } from '../../sim/engine/index.ts';
import type { Machine } from '../common/index.ts';
import type { Ballot } from './ballot.ts';
import type { Configuration, LoggedRequest, Proposal, Snapshot, Value } from './messages.ts';
import type { MultiPaxosOptions } from './options.ts';
import type { Slots } from './slots.ts';

/** A candidate is a proposer in phase 1. A leader has completed phase 1. */
type Role = 'follower' | 'candidate' | 'leader';

/** A value in phase 2. */
export interface InFlight {
  readonly value: Value;
  /** A client or administrative request, a value adopted in phase 1, or a no-op for a gap. */
  readonly source: 'request' | 'adopted' | 'no-op';
  /** The acceptors that have accepted it under the leader's ballot. */
  accepted: NodeId[];
  /** The number of heartbeats since the proposal was sent. */
  ticks: number;
}

/** A pending write of this node's acceptor. It counts towards a quorum once it is durable. */
type OwnWrite =
  | { readonly type: 'promise'; readonly token: number; readonly ballot: Ballot }
  | {
      readonly type: 'acceptance';
      readonly token: number;
      readonly ballot: Ballot;
      readonly slot: number;
    };

/** The state of a Multi-Paxos node, for rules and invariants that read it. */
export interface MultiPaxosState {
  // Acceptor state, persisted.
  promised: Ballot;
  accepted: Slots;
  // Proposer state, persisted: the last round that it started.
  round: number;
  // Learner state, persisted.
  snapshot: Snapshot | null;

  // Proposer state.
  role: Role;
  /** The ballot of the current or last campaign. */
  ballot: Ballot;
  /** The highest ballot seen. */
  seen: Ballot;
  /** The acceptors that have promised `ballot`. */
  promises: NodeId[];
  /** For each slot the proposal with the highest ballot that promises have reported. */
  adopted: Record<number, Proposal>;
  /** The highest slot that promises have reported. */
  lastAdopted: number;
  /** A promising acceptor has compacted the slots up to here, so they are decided. */
  base: number;
  /** The proposals in phase 2, by slot. */
  proposals: Record<number, InFlight>;
  nextSlot: number;
  /** Requests that wait for room in the window. */
  waiting: { readonly request: LoggedRequest; readonly acceptors?: readonly NodeId[] }[];
  /** The number of consecutive failed campaigns. */
  failures: number;
  ownWrites: OwnWrite[];
  /** The last slot that was open when this node was elected. */
  recoversUpTo: number;
  /** The number of heartbeats without progress although other nodes are known to be ahead. */
  stuck: number;

  // Lease state: the last heartbeat round, the last round granted by a quorum, and the grants.
  heartbeat: number;
  leasedRound: number;
  grants: { round: number; nodes: NodeId[] };
  /** The holder of this acceptor's lease. '' after a restart, when the holder is unknown. */
  leaseHolder: NodeId | null;

  // Learner state.
  chosen: Slots;
  /** Every slot up to here is known to be chosen. */
  decided: number;
  /** The last slot applied to the state machine. */
  applied: number;
  machine: Machine;
  /** The configurations of open and later slots, oldest first. */
  configurations: readonly Configuration[];
  /** A node known to be ahead of this one, and its decided prefix. */
  ahead: { readonly node: NodeId; readonly decided: number } | null;
  leaderId: NodeId | null;

  readonly nodes: readonly NodeId[];
  readonly options: MultiPaxosOptions;
}

export function noteBallot(state: MultiPaxosState, ballot: Ballot): void {
  if (ballot > state.seen) state.seen = ballot;
}

/** The options, state and messages that replication adds to range partitioning. */
import type { Effects } from '../../../sim/engine/index.ts';
import type { Group, HostMessage, Machine } from '../../common/index.ts';
import type { Forwarded, Misrouted, RangeMessage, RangeTimer } from '../ranges/messages.ts';
import type { RangeOptions } from '../ranges/options.ts';
import type { RangeState } from '../ranges/state.ts';

/** A node routes requests and stores replicas. Only groups own ranges. */
export type ReplicatedOptions = RangeOptions & {
  readonly groups: readonly Group[];
  /** The options of the owner that each group runs. */
  readonly owner: RangeOptions;
};

export interface ReplicatedState extends RangeState {
  /** The owners' timers that this node runs as their leader, as `group/timer`. */
  armed: string[];
  readonly options: ReplicatedOptions;
}

/** A message for a group. Every member gets it, and the leader appends it to the log. */
interface ToGroup {
  readonly type: 'ToGroup';
  readonly group: string;
  /** A node or a group. */
  readonly sender: string;
  readonly message: RangeMessage;
}

/** What nodes receive. The other messages of ranges are for owners, and travel in `ToGroup`. */
export type NodeMessage = Forwarded | Misrouted | HostMessage | ToGroup;
export type ReplicatedMessage = RangeMessage | ToGroup;
export type ReplicatedTimer = RangeTimer | 'owner';
export type ReplicatedEffects = Effects<ReplicatedMessage, ReplicatedTimer>;

/** The part of a Raft server's state that its node reads. */
export interface Replica {
  readonly role: string;
  readonly currentTerm: number;
  readonly lastApplied: number;
  readonly machine: Machine;
}

export function replicaOf(state: RangeState, group: string): Replica | undefined {
  return state.groups[group] as Replica | undefined;
}

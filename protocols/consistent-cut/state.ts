/** A bank branch: its money, its links to the other branches, and its recorded snapshot. */
import type { NodeId } from '../../sim/engine/index.ts';
import type { Body } from './messages.ts';

export type CutOptions = {
  /** Each node's initial number of coins. */
  readonly opening: number;
  /** The intervals between a node's payments, and between n1's snapshots. */
  readonly payMs: number;
  readonly snapshotMs: number;
  readonly resendMs: number;
};

/** A node's part of a snapshot. */
export interface Recording {
  readonly number: number;
  readonly coins: number;
  /** Money that was in flight to this node when the snapshot was taken. */
  inFlight: number;
  /** Channels whose marker has not arrived. Anything received on them was sent before it. */
  open: NodeId[];
}

export interface CutState {
  coins: number;
  links: Record<NodeId, Link>;
  recording: Recording | null;
  readonly options: CutOptions;
}

export interface Link {
  /** Unacknowledged messages, oldest first. The first has the number `acknowledged` + 1. */
  outgoing: Body[];
  acknowledged: number;
  /** The number of the last message received in order. */
  received: number;
}

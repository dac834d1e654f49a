/** A branch of a bank: its money, its links to the others, and what it has recorded. */
import type { NodeId } from '../../sim/engine/index.ts';
import type { Body } from './messages.ts';

export type CutOptions = {
  /** What every node has at first. */
  readonly opening: number;
  /** So often a node pays another one; and so often n1 begins a snapshot. */
  readonly payMs: number;
  readonly snapshotMs: number;
  readonly resendMs: number;
};

/** A node's part of a snapshot. */
export interface Recording {
  readonly number: number;
  readonly coins: number;
  /** Money that was on its way to this node when the snapshot was taken. */
  inFlight: number;
  /** Channels whose marker has not come: what arrives there was sent before it. */
  open: NodeId[];
}

export interface CutState {
  coins: number;
  links: Record<NodeId, Link>;
  recording: Recording | null;
  readonly options: CutOptions;
}

export interface Link {
  /** Not yet acknowledged, the oldest first; the first has the number `acknowledged` + 1. */
  outgoing: Body[];
  acknowledged: number;
  /** The number of the latest that has arrived in order. */
  received: number;
}

/** A node's state, and its position in the chain. */
import type { NodeId, RequestId, WriteToken } from '../../sim/engine/index.ts';
import { placeIn, type Log, type Machine, type Pacing } from '../common/index.ts';
import type { Configuration, Entry } from './messages.ts';
import type { ChainOptions } from './options.ts';

/** A read that waits for the master's confirmation. */
interface PendingRead extends RequestId {
  readonly key: string;
}

export interface ChainState {
  // On disk.
  configuration: Configuration;
  /** The paper's Hist. */
  log: Log<Entry>;
  /** Whether this former tail has handed over to the joining node. */
  handingOver: boolean;

  // Volatile.
  /** The last log index that is on this node's disk. */
  stored: number;
  /** Pending disk writes, each with the last log index that it makes durable. */
  writes: { readonly token: WriteToken; readonly index: number }[];
  /** The last log index that every server has. */
  stable: number;
  /** The last log index applied to the state machine. */
  applied: number;
  machine: Machine;
  /** The last log index that the successor has acknowledged. */
  match: number;
  /** The next log index to send to the successor. */
  next: number;
  /** What has been sent to the successor for replies without progress. Absent before the first. */
  pacing?: Pacing;
  reads: PendingRead[];
  /** Set while the tail acknowledges no further update, so that the joining server catches up. */
  isDraining?: true;

  readonly self: NodeId;
  readonly nodes: readonly NodeId[];
  readonly options: ChainOptions;
}

/** The master is the last node. It is outside the chain, unless it is the only node. */
export function masterOf(nodes: readonly NodeId[]): NodeId {
  return nodes[nodes.length - 1] ?? '';
}

export function isMaster({ self, nodes }: ChainState): boolean {
  return self === masterOf(nodes);
}

export function isHead({ configuration, self }: ChainState): boolean {
  return configuration.chain[0] === self;
}

export function tailOf({ chain }: Configuration): NodeId | null {
  return chain[chain.length - 1] ?? null;
}

export function isTail({ configuration, self, handingOver }: ChainState): boolean {
  return tailOf(configuration) === self && !handingOver;
}

/** The next server in the chain. For the tail, the joining server if there is one. */
export function successorOf({ configuration, self }: ChainState): NodeId | null {
  const { chain, joining } = configuration;
  const place = placeIn(chain, self);
  return place < 0 ? null : (chain[place + 1] ?? joining);
}

export function predecessorOf({ configuration, self }: ChainState): NodeId | null {
  const { chain, joining } = configuration;
  if (joining === self) return tailOf(configuration);
  return chain[placeIn(chain, self) - 1] ?? null;
}

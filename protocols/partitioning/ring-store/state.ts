/** What a node of the ring remembers, and what can be chosen. */
import type { NodeId, RequestId } from '../../../sim/engine/index.ts';
import { Table } from '../../common/index.ts';
import { founded, ownersOf, type Membership } from './membership.ts';
import type { StoreEffects, Version } from './messages.ts';

/** An alias, so that it counts as plain data. */
export type StoreOptions = {
  /** Who is in the ring at first; the others wait until they are told to join. Null: all. */
  readonly members: readonly NodeId[] | null;
  /** N: so many nodes should have a key. */
  readonly copies: number;
  /** W and R: so many have stored a write before it is confirmed, so many answer a read. */
  readonly writeQuorum: number;
  readonly readQuorum: number;
  readonly virtualNodes: number;
  /** Who has not answered is asked again after so long. */
  readonly resendMs: number;
  /** So often; then the client hears QUORUM_UNREACHABLE. */
  readonly resends: number;
  /** So often a node compares copies with another one. */
  readonly gossipMs: number;
};

export const defaultOptions: StoreOptions = Object.freeze({
  members: null,
  copies: 3,
  writeQuorum: 2,
  readQuorum: 2,
  virtualNodes: 16,
  resendMs: 50,
  resends: 10,
  gossipMs: 50,
});

/** A client's last write here: repeated, it is the same version, and not another one. */
type Write = {
  readonly sequence: number;
  readonly key: string;
  readonly version: Version;
  readonly confirmed: boolean;
};

/** A request that this node coordinates. */
export interface Operation extends RequestId {
  readonly key: string;
  /** What is written; of a read the newest that has been found. */
  version: Version | null;
  readonly isRead: boolean;
  answered: NodeId[];
  ticks: number;
}

export interface StoreState {
  // On disk.
  items: Table<Version>;
  ring: Membership;
  /** By client. */
  writes: Table<Write>;
  /** The last time that this node stamped a version with: never one twice. */
  stamped: number;

  // Volatile.
  operations: Operation[];
  /** By key: which version other nodes have confirmed to have, in the ring as it is now. */
  taken: Record<string, { readonly version: Version; readonly by: readonly NodeId[] }>;

  readonly nodes: readonly NodeId[];
  readonly options: StoreOptions;
}

export function start(
  durable: Partial<StoreState> | null,
  options: StoreOptions,
  effects: StoreEffects,
): StoreState {
  const { nodes } = effects;
  const state: StoreState = {
    items: durable?.items ?? new Table(),
    ring: durable?.ring ?? founded(nodes, options.members ?? nodes),
    writes: durable?.writes ?? new Table(),
    stamped: durable?.stamped ?? 0,
    operations: [],
    taken: {},
    nodes,
    options,
  };
  restartGossip(state, effects);
  return state;
}

export function restartGossip({ options }: StoreState, effects: StoreEffects): void {
  effects.setTimer('gossip', options.gossipMs, options.gossipMs);
}

export function ownersHere({ ring, options }: StoreState, key: string): readonly NodeId[] {
  return ownersOf(ring, key, options);
}

/** A stamp that is later than all that this node has given or seen. */
export function nextStamp(state: StoreState, seen: number, effects: StoreEffects): number {
  state.stamped = Math.max(Math.round(effects.now() * 1000), state.stamped + 1, seen + 1);
  return state.stamped;
}

/**
 * How long copies may differ after the last write and fault: a node compares with one other at a
 * time, with those that lack something first, so once for each copy, and for news of the ring.
 */
export function settleMsOf({ copies, gossipMs }: StoreOptions): number {
  return (4 * copies + 20) * gossipMs;
}

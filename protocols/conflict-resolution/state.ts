/** A replica's state. */
import type { NodeId, Plain } from '../../sim/engine/index.ts';
import type { Table } from '../common/index.ts';
import type { HybridClock } from './hybrid-clock.ts';
import type { Item, KeyedItem } from './messages.ts';
import type { ConflictOptions } from './options.ts';
import type { ConflictRules } from './rules.ts';
import { zero } from './vectors.ts';

/** A change with its number in this node's sequence of changes. */
interface Change extends KeyedItem {
  readonly number: number;
}

export interface ConflictState {
  // On disk.
  items: Table<Item>;
  /** By client: the last update that this node applied for it, and the result. */
  writes: Table<{ readonly sequence: number; readonly value: Plain }>;
  clock: HybridClock;
  /** Persisted, so that a late acknowledgement cannot be mistaken for that of a new change. */
  lastChange: number;

  // Volatile.
  /** What clients have read here, by client and key: `c1/x`. */
  seen: Record<string, Plain>;
  /** The latest changes, for delta gossip. */
  changes: Change[];
  /** The number of the last change that each peer has acknowledged. */
  acknowledged: Record<NodeId, number>;
  /** The number of merges of concurrent updates. */
  conflicts: number;

  readonly self: NodeId;
  readonly nodes: readonly NodeId[];
  readonly options: ConflictOptions;
}

export function itemOf(rules: ConflictRules, state: ConflictState, key: string): Item {
  return state.items.get(key) ?? { state: rules.types[state.options.type].initial, updates: zero };
}

/** Stores a key's new item, and keeps the delta for gossip. */
export function storeItem(state: ConflictState, key: string, item: Item, delta: Item): void {
  state.items.set(key, item);
  if (state.options.gossip === 'state') return;
  state.lastChange++;
  state.changes.push({ number: state.lastChange, key, ...delta });
  if (state.changes.length > state.options.deltasKept) state.changes.shift();
}

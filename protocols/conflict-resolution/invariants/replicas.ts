/** Helpers that the conflict resolution invariants use to read replica states. */
import { Table } from '../../common/index.ts';
import type { Item } from '../messages.ts';
import type { ConflictState } from '../state.ts';
import type { Vector } from '../vectors.ts';
import type { Finding, WorldView } from '../../../sim/engine/index.ts';
import { plainKey } from '../../../invariants/history/index.ts';
import { nodeIdOf } from '../../../invariants/index.ts';

/** Null while the node is down. */
export function stateOf(world: WorldView, node: number): ConflictState | null {
  return (world.nodes[node]?.state ?? null) as ConflictState | null;
}

/** Whether `one` includes `other`. Written again here, because the original is under test. */
export function includes(one: Vector | undefined, other: Vector): boolean {
  return Object.keys(other).every((name) => (one?.[name] ?? 0) >= (other[name] ?? 0));
}

export function isSameVector(one: Vector, other: Vector): boolean {
  return includes(one, other) && includes(other, one);
}

export function isSameState(one: Item, other: Item): boolean {
  return one.state === other.state || plainKey(one.state) === plainKey(other.state);
}

/** A replica's last observed state. */
export interface Before {
  readonly incarnation: number;
  readonly items: Table<Item>;
}

/**
 * Returns the node's previous (in this incarnation) and current state, and records the current one
 * in `seen`. Returns null if nothing changed.
 */
export function observeChange(world: WorldView, node: number, seen: Map<number, Before>) {
  const state = stateOf(world, node);
  if (state === null) return null;
  const incarnation = world.nodes[node]?.incarnation ?? 0;
  const last = seen.get(node);
  const isSame = last?.incarnation === incarnation;
  if (isSame && last.items.version === state.items.version) return null;
  seen.set(node, { incarnation, items: state.items.fork() });
  return { state, before: isSame ? last.items : new Table<Item>() };
}

/** A key for which `items` lacks an update in `wanted`, or null if it has them all. */
export function missingIn(items: Table<Item>, wanted: Table<Item>): string | null {
  for (const [key, { updates }] of wanted.entries()) {
    if (!includes(items.get(key)?.updates, updates)) return key;
  }
  return null;
}

/** `what` is the rest of a sentence about the node. */
export function found(world: WorldView, node: number, what: string): Finding {
  const name = nodeIdOf(world, node);
  return {
    message: `${name} ${what}`,
    facts: [{ text: `${name} ${what}`, node: name, event: world.eventIndex }],
  };
}

/** Helpers that the register's invariants use to read node states and compare timestamps. */
import { diskOf } from '../../../invariants/index.ts';
import type { WorldView } from '../../../sim/engine/index.ts';
import type { Timestamp, Version } from '../messages.ts';
import type { RegisterState } from '../state.ts';
import type { Table } from '../../common/index.ts';

/** Null while the node is down. */
export function stateOf(world: WorldView, node: number): RegisterState | null {
  return (world.nodes[node]?.state ?? null) as RegisterState | null;
}

/** The registers on the node's disk, or null if there are none. */
export function durableRegisters(world: WorldView, node: number): Table<Version> | null {
  const durable: Partial<RegisterState> | null = diskOf(world.nodes[node]);
  return durable?.registers ?? null;
}

/** Negative if `a` is older than `b`, 0 if they are equal, and otherwise positive. */
export function compareTimestamps(a: Timestamp, b: Timestamp): number {
  if (a.counter !== b.counter) return a.counter - b.counter;
  return a.node < b.node ? -1 : a.node > b.node ? 1 : 0;
}

/** `5 under 2.n1` */
export function describeVersion({ value, counter, node }: Version): string {
  return `${JSON.stringify(value)} under ${counter}.${node}`;
}

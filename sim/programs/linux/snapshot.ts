/** Copies a machine. Each process has one real thread, so `fork` copies all of it. */
import type { Machine } from './machine.ts';

export const canCopy = ({ kernel, stop }: Machine): boolean =>
  stop === null &&
  kernel.processes.every(({ hasSharedMemory, status }) => !hasSharedMemory || status !== null);

export function copyOf(machine: Machine): Machine {
  const { options, world, disk, processes } = machine.kernel;
  const shared = [machine.program, options, world];
  const copies = new Map<unknown, unknown>(shared.map((one) => [one, one]));
  // Everything below the top of a disk is immutable.
  copies.set(disk, { ...disk });
  for (const sync of machine.kernel.syncs) copies.set(sync?.covered, sync?.covered);
  for (const { memory } of processes) copies.set(memory, memory);
  for (const memory of new Set(processes.flatMap((one) => (one.status === null ? one.memory : []))))
    copies.set(memory, memory.fork());
  return copy(machine, copies) as Machine;
}

/** Buffers are shared, because the model never changes one that it has stored. */
function copy(value: unknown, copies: Map<unknown, unknown>): unknown {
  if (typeof value === 'function')
    throw new Error(`a snapshot cannot copy a closure in a machine's state: ${String(value)}`);
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return value;
  if (copies.has(value)) return copies.get(value);
  const begin = <Copy>(empty: Copy): Copy => {
    copies.set(value, empty);
    return empty;
  };
  if (value instanceof Map) {
    const map = begin(new Map());
    for (const [key, item] of value) map.set(copy(key, copies), copy(item, copies));
    return map;
  }
  if (value instanceof Set) {
    const set = begin(new Set());
    for (const item of value) set.add(copy(item, copies));
    return set;
  }
  // Fields that are added one by one would make V8 keep a large object as a slow hash table.
  const shallow: unknown = Array.isArray(value)
    ? value.slice()
    : { __proto__: Object.getPrototypeOf(value) as object, ...value };
  const result = begin(shallow as Record<string, unknown>);
  for (const name of Object.keys(result)) result[name] = copy(result[name], copies);
  return result;
}

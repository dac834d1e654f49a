/** Enumerates the partitions of a cluster in a fixed order, so that a search can pick by index. */
import type { Fault } from '../faults/index.ts';

/** Above this size, only single nodes are cut off, instead of every split into two sides. */
const LISTED = 8;

/** Counts all two-sided splits (the last node is on side two), then two one-way ones per node. */
export function partitionCount(nodes: number): number {
  if (nodes < 2) return 0;
  return (nodes > LISTED ? nodes : (1 << (nodes - 1)) - 1) + 2 * nodes;
}

export function partitionAt(nodes: readonly string[], index: number): Fault {
  const sided = partitionCount(nodes.length) - 2 * nodes.length;
  if (index >= sided) {
    const node = (index - sided) >> 1;
    const one = [nodes[node] as string];
    const others = nodes.filter((_, i) => i !== node);
    const [from, to] = (index - sided) % 2 === 0 ? [one, others] : [others, one];
    return { kind: 'one-way', from, to };
  }
  if (nodes.length > LISTED) return { kind: 'isolate', nodes: [nodes[index] as string] };
  const isFirst = (_: string, i: number) => (((index + 1) >> i) & 1) === 1;
  const sides = [nodes.filter(isFirst), nodes.filter((id, i) => !isFirst(id, i))];
  return { kind: 'partition', sides };
}

/** The cuts of a cluster, in an order that never changes: a search draws one by its number. */
import type { Fault } from '../faults/index.ts';

/** With more nodes than this, sides are not listed: one node alone, or one way only. */
const LISTED = 8;

/** How many cuts there are: two sides (the last node is on the second), then one way per node. */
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

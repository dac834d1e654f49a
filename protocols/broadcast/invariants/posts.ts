/** How the invariants read a node's posts. */
import { diskOf } from '../../../invariants/index.ts';
import type { WorldView } from '../../../sim/engine/index.ts';
import type { Post } from '../messages.ts';
import type { BroadcastState } from '../state.ts';

export function deliveredBy(world: WorldView, node: number): readonly Post[] {
  const state = world.nodes[node]?.state ?? null;
  return state === null ? [] : (state as BroadcastState).delivered;
}

export function idOf({ author, number }: Post): string {
  return `${author}/${number}`;
}

/** The states of the nodes that are not down, with their ids. */
export function running({ nodes }: WorldView): (BroadcastState & { readonly id: string })[] {
  return nodes.flatMap(({ id, state }) => {
    return state === null ? [] : [{ id, ...(state as BroadcastState) }];
  });
}

/** A count of all nodes together. That of a node that is down is on its disk. */
export function sumOf({ nodes }: WorldView, field: 'posted' | 'sent'): number {
  let sum = 0;
  for (const node of nodes) {
    sum += ((node.state ?? diskOf(node)) as BroadcastState | null)?.[field] ?? 0;
  }
  return sum;
}

/** By node: how many of its deliveries a monitor has examined. A crash may undo deliveries. */
export type Examined = Map<number, number>;

/** The first place that is new since the last call for this node. */
export function firstNewPlace(examined: Examined, world: WorldView, node: number): number {
  const { length } = deliveredBy(world, node);
  const before = examined.get(node) ?? 0;
  examined.set(node, length);
  return Math.min(before, length);
}

/** Finds a node in a list of nodes, at a cost that does not grow with the cluster. */
import type { NodeId } from '../../sim/engine/index.ts';

/** Up to this many nodes, looking at each is cheaper than keeping an index. */
export const FEW_NODES = 16;

const indexes = new WeakMap<readonly NodeId[], ReadonlyMap<NodeId, number>>();

/** `nodes.indexOf(node)`, in constant time if the list is frozen. */
export function placeIn(nodes: readonly NodeId[], node: NodeId): number {
  if (nodes.length <= FEW_NODES) return nodes.indexOf(node);
  let index = indexes.get(nodes);
  if (index === undefined) {
    if (!Object.isFrozen(nodes)) return nodes.indexOf(node);
    // Reversed, so that a repeated name keeps its first place.
    index = new Map(nodes.map((name, place) => [name, place] as const).reverse());
    indexes.set(nodes, index);
  }
  return index.get(node) ?? -1;
}

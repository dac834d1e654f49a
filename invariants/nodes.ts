/** What monitors of any protocol ask of a node. */
import type { NodeId, WorldView } from '../sim/engine/index.ts';

export function nodeIdOf(world: WorldView, node: number): NodeId {
  return world.nodeIds[node] ?? `node ${node}`;
}

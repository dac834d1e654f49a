/** Node helpers for the monitors of any protocol. */
import type { NodeId, WorldView } from '../sim/engine/index.ts';

export function nodeIdOf(world: WorldView, node: number): NodeId {
  return world.nodeIds[node] ?? `node ${node}`;
}

/** Reads a node's epoch (term, ballot or view) from `observe()`. */
import type { Observation, WorldView } from '../../engine/index.ts';

/** A node's observation, or null while it is down. */
export function observationOf(world: WorldView, node: number): Observation | null {
  const { state = null, status = 'down' } = world.nodes[node] ?? {};
  return state === null || status === 'down' ? null : world.protocol.observe(state);
}

/** The epoch of a node, or for -1 the highest of all nodes. 0 if no node is up. */
export function epochOf(world: WorldView, node: number): number {
  if (node >= 0) return observationOf(world, node)?.epoch ?? 0;
  return world.nodes.reduce((most, _, i) => Math.max(most, epochOf(world, i)), 0);
}

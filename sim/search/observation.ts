/** What a node shows of itself. */
import type { Observation, World } from '../engine/index.ts';

export function observationOf(world: World, node: number): Observation | null {
  const state = world.nodes[node]?.state ?? null;
  return state === null ? null : world.protocol.observe(state);
}

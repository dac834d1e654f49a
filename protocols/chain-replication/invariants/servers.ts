/** Helpers that the chain replication invariants use to read node states. */
import type { WorldView } from '../../../sim/engine/index.ts';
import type { Configuration } from '../messages.ts';
import type { ChainState } from '../state.ts';

/** Null while the node is down. */
export function stateOf(world: WorldView, node: number): ChainState | null {
  return (world.nodes[node]?.state ?? null) as ChainState | null;
}

/** The tail of this configuration. */
export function tailOf({ chain }: Configuration): string | undefined {
  return chain[chain.length - 1];
}

/** What the monitors of chain replication read of a world. */
import type { WorldView } from '../../../sim/engine/index.ts';
import type { Configuration } from '../messages.ts';
import type { ChainState } from '../state.ts';

/** Null while the node is down. */
export function stateOf(world: WorldView, node: number): ChainState | null {
  return (world.nodes[node]?.state ?? null) as ChainState | null;
}

/** Who should answer, as this configuration has it. */
export function tailOf({ chain }: Configuration): string | undefined {
  return chain[chain.length - 1];
}

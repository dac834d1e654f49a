/** Helpers that the atomic commit invariants use to read node states and disks. */
import { diskOf } from '../../../invariants/index.ts';
import type { WorldView } from '../../../sim/engine/index.ts';
import type { CommitState } from '../commit/state.ts';

/** Null while the node is down. */
export function stateOf(world: WorldView, node: number): CommitState | null {
  return (world.nodes[node]?.state ?? null) as CommitState | null;
}

/** The node's persisted state, or null if there is none. */
export function durableOf(world: WorldView, node: number): Partial<CommitState> | null {
  return diskOf(world.nodes[node]);
}

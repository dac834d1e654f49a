/** Helpers that the primary-backup invariants use to read node states. */
import { diskOf } from '../../../invariants/index.ts';
import type { WorldView } from '../../../sim/engine/index.ts';
import type { Entry } from '../messages.ts';
import type { ReplicationOptions } from '../options.ts';
import type { ReplicationState } from '../state.ts';
import type { Log } from '../../common/index.ts';

/** Null while the node is down. */
export function stateOf(world: WorldView, node: number): ReplicationState | null {
  return (world.nodes[node]?.state ?? null) as ReplicationState | null;
}

/** The log on the node's disk, or null if there is none. */
export function durableLog(world: WorldView, node: number): Log<Entry> | null {
  const durable: Partial<ReplicationState> | null = diskOf(world.nodes[node]);
  return durable?.log ?? null;
}

/** The copies of an acknowledged write. The protocol's own count is the code under test. */
export function disksPromised(world: WorldView): number {
  const { acknowledgement, waitFor } = world.options as ReplicationOptions;
  const { length } = world.nodes;
  if (acknowledgement === 'synchronous') return length;
  return acknowledgement === 'asynchronous' ? 1 : Math.min(waitFor + 1, length);
}

/** What the monitors of primary–backup replication read of a world. */
import type { WorldView } from '../../../sim/engine/index.ts';
import type { Entry } from '../messages.ts';
import type { ReplicationState } from '../state.ts';
import type { Log } from '../../common/index.ts';

/** Null while the node is down. */
export function stateOf(world: WorldView, node: number): ReplicationState | null {
  return (world.nodes[node]?.state ?? null) as ReplicationState | null;
}

/** What the node would still hold after a crash now; null: nothing. */
export function durableLog(world: WorldView, node: number): Log<Entry> | null {
  const durable: Partial<ReplicationState> | null | undefined = world.nodes[node]?.durable;
  return durable?.log ?? null;
}

/** Node helpers for the monitors of any protocol. */
import type { NodeId, World, WorldView } from '../sim/engine/index.ts';

export function nodeIdOf(world: WorldView, node: number): NodeId {
  return world.nodeIds[node] ?? `node ${node}`;
}

const DAMAGE = new Set<unknown>(['wipe', 'destroy', 'corrupt', 'corrupt-entry', 'lying-fsync']);

/** Whether a fault may have removed what this node had synced, or without `node` any node. */
export function hasLostSyncedData(struck: World['struck'] | undefined, node?: string): boolean {
  for (let link = struck; link; link = link.before) {
    const { done } = link;
    // A lie can be `corrupt` too.
    if (done.kind === 'lie') continue;
    const isHit = node === undefined || [done['nodes']].flat().includes(node);
    if (isHit && Object.values(done).some((value) => DAMAGE.has(value))) return true;
  }
  return false;
}

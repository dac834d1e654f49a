/** Node helpers for the monitors of any protocol. */
import type { NodeId, NodeView, World, WorldView } from '../sim/engine/index.ts';

export function nodeIdOf(world: WorldView, node: number): NodeId {
  return world.nodeIds[node] ?? `node ${node}`;
}

/**
 * What a node has stored. A destroyed one counts with its last disk: its messages may still arrive,
 * and the others cannot tell it from a node that stays down.
 */
export function diskOf(node: NodeView | undefined): object | null {
  return node?.durable ?? node?.destroyedDisk ?? null;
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

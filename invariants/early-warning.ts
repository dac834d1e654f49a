/** Rules about what one node believes. They report a wrong belief before a fault exploits it. */
import { FEW_NODES, placeIn } from '../protocols/common/index.ts';
import type { Finding, Invariant, NodeId } from '../sim/engine/index.ts';
import type { World, WorldView } from '../sim/engine/index.ts';
import { nodeIdOf } from './nodes.ts';
import { Stateless, type StatelessCheck } from './stateless.ts';

/**
 * `problemOf` returns what the node does wrong, as the rest of a sentence, or null. The rule is
 * vacuous until `hasBelief` is true of some node.
 */
export function earlyWarning(
  facts: Pick<Invariant, 'id' | 'title' | 'source'>,
  problemOf: (state: never, world: WorldView, self: NodeId) => string | null,
  hasBelief: (state: never) => boolean = () => true,
): Invariant {
  const rule: StatelessCheck = {
    hasSubject({ nodes }, node) {
      const state = nodes[node]?.state ?? null;
      return state !== null && hasBelief(state as never);
    },
    check(world, node) {
      const view = world.nodes[node];
      if (view === undefined || view.state === null) return null;
      return warning(world, node, problemOf(view.state as never, world, view.id));
    },
  };
  return { ...facts, isEarlyWarning: true, create: () => new Stateless(rule) };
}

/** A node that tolerates only crashes is not blamed for believing a Byzantine one. */
export function warning(world: WorldView, node: number, problem: string | null): Finding | null {
  if (problem === null || world.correctNodes.length < world.nodes.length) return null;
  const name = nodeIdOf(world, node);
  const message = `${name} ${problem}`;
  return { message, facts: [{ text: message, node: name, event: world.eventIndex }] };
}

/**
 * What a node's completed syncs have covered. Null once the node has stopped, because a fault of
 * its disk may then have removed what it wrote.
 */
export function syncedBy<State>(world: WorldView, name: NodeId): Partial<State> | null {
  const node = (world as World).nodes[placeIn(world.nodeIds, name)];
  if (node === undefined || node.incarnation > 0 || node.state === null) return null;
  return node.disk.content ?? {};
}

/**
 * The peers about which a node's belief is checked after this event. A message is news about its
 * sender, so among many peers the others wait for the node's next event of another kind.
 */
export function peersToCheck(world: WorldView, peers: readonly NodeId[]): readonly NodeId[] {
  if (peers.length <= FEW_NODES) return peers;
  const sender = world.nodeIds[(world as World).sender];
  if (sender === undefined) return peers;
  return peers.at(-1) === sender || placeIn(peers, sender) >= 0 ? [sender] : [];
}

/** Connections that break while both ends live, as when a firewall or a balancer forgets them. */
import {
  EventKind,
  removeParts,
  resetOf,
  type OpenStream,
  type World,
} from '../../engine/index.ts';
import type { ConnectionFault } from '../fault.ts';
import { namesOf, resolveNodes } from '../nodes.ts';
import type { Performed } from '../performed.ts';

/**
 * What is on its way in them is lost, and either end that knows of one gets a reset. Each learns of
 * it when its reset arrives, behind a cut if need be.
 */
export function performBreak(world: World, fault: ConnectionFault): Performed {
  const named = resolveNodes(world, fault.nodes);
  const nodes = namesOf(world, named);
  const isMeant = (one: number, other: number) =>
    named.includes(one) && (named.length === 1 || named.includes(other));
  const ends = world.nodes.flatMap(({ index: one }) =>
    openStreams(world, one).flatMap(({ key, up, peer }) => {
      const other = world.actorIndex.get(peer) as number;
      const isAlive = world.nodes[other]?.status !== 'down';
      return isAlive && (isMeant(one, other) || isMeant(other, one))
        ? [{ one, other, key, up }]
        : [];
    }),
  );
  for (const { key } of ends) removeParts(world, key);
  for (const { one, other, key, up } of ends) {
    world.transmit(EventKind.message, other, one, resetOf(key, !up));
  }
  const done = { ...fault, nodes };
  return { done: ends.length === 0 ? { ...done, skipped: 'none is open' } : done, undo: null };
}

/** The connections that a node has open, as its protocol says. */
function openStreams({ nodes, protocol }: World, node: number): readonly OpenStream[] {
  const state = nodes[node]?.state ?? null;
  return state === null ? [] : (protocol.streams?.(state) ?? []);
}

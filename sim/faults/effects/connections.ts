/** Breaks connections between running nodes, as when a firewall or load balancer drops them. */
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
 * Drops the data in flight and sends a reset to each end that knows the connection. A partition can
 * delay the reset.
 */
export function performBreak(world: World, fault: ConnectionFault): Performed {
  const { ends, done } = endsHitBy(world, fault, false);
  for (const { key } of ends) removeParts(world, key);
  for (const { one, other, key, up } of ends) {
    world.transmit(EventKind.message, other, one, resetOf(key, !up));
  }
  return { done, undo: null };
}

/** What is in flight still arrives; nothing that is sent later does. */
export function performBlackhole(world: World, fault: ConnectionFault): Performed {
  const { network } = world;
  const { ends, done } = endsHitBy(world, fault, true);
  if (ends.length > 0)
    network.dropped = new Set([...network.dropped, ...ends.map(({ key }) => key)]);
  return { done, undo: null };
}

/** `onlyEstablished`: a retransmitted handshake looks like a new connection to a firewall. */
function endsHitBy(world: World, fault: ConnectionFault, onlyEstablished: boolean) {
  const named = resolveNodes(world, fault.nodes);
  const isMeant = (one: number, other: number) =>
    named.includes(one) && (named.length === 1 || named.includes(other));
  const all = world.nodes.flatMap(({ index: one }) =>
    openStreams(world, one).flatMap(({ peer, ...stream }) => {
      const other = world.actorIndex.get(peer) as number;
      const isAlive = world.nodes[other]?.status !== 'down';
      return isAlive && (isMeant(one, other) || isMeant(other, one))
        ? [{ one, other, ...stream }]
        : [];
    }),
  );
  const spared = new Set(
    all.flatMap(({ key, isOpening }) => (onlyEstablished && isOpening ? key : [])),
  );
  const ends = all.filter(({ key }) => !spared.has(key) && !world.network.dropped.has(key));
  const done = { ...fault, nodes: namesOf(world, named) };
  return { ends, done: ends.length === 0 ? { ...done, skipped: 'none is open' } : done };
}

/** The open connections that a node's protocol reports. */
function openStreams({ nodes, protocol }: World, node: number): readonly OpenStream[] {
  const state = nodes[node]?.state ?? null;
  return state === null ? [] : (protocol.streams?.(state) ?? []);
}

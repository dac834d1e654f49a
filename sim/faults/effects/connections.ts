/** Breaks connections between running nodes, as when a firewall or load balancer drops them. */
import {
  EventKind,
  removeParts,
  resetOf,
  type OpenStream,
  type World,
} from '../../engine/index.ts';
import type { ConnectionFault, OneSidedBreakFault } from '../fault.ts';
import { namesOf, resolveNodes } from '../nodes.ts';
import type { Performed } from '../performed.ts';

/** The end at node `one` of a connection with node `other`. */
interface End extends Omit<OpenStream, 'peer'> {
  readonly one: number;
  readonly other: number;
}

const NONE_OPEN = 'none is open';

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
  const { ends, done } = endsHitBy(world, fault, true);
  silence(world, ends);
  return { done, undo: null };
}

/** As when a phone changes its network: its own sockets fail, and nothing tells its peers. */
export function performOneSidedBreak(world: World, fault: OneSidedBreakFault): Performed {
  const named = resolveNodes(world, fault.nodes);
  const ends = endsOf(world, (one, other) => named.includes(one) && one !== other, true);
  const done = { ...fault, nodes: namesOf(world, named) };
  if (ends.length === 0) return { done: { ...done, skipped: NONE_OPEN }, undo: null };
  for (const { key } of ends) removeParts(world, key);
  silence(world, ends);
  for (const end of ends) {
    if (named.includes(end.one)) resetLocally(world, end);
  }
  const involved = new Set(ends.flatMap(({ one, other }) => [one, other]));
  const peers = [...involved].filter((node) => !named.includes(node));
  return { done: { ...done, peers: namesOf(world, peers) }, undo: null };
}

/** The node's own kernel reports the error, so no partition can hold it back. */
function resetLocally(world: World, { one, other, key, up }: End): void {
  const payload = resetOf(key, !up);
  world.schedule.add(EventKind.message, world.now, one, other, payload, '', '', world.eventIndex);
  world.counters.sent++;
  world.observer?.onSend?.({ from: other, to: one, payload, dropped: null });
}

function silence({ network }: World, ends: readonly End[]): void {
  if (ends.length > 0)
    network.dropped = new Set([...network.dropped, ...ends.map(({ key }) => key)]);
}

function endsHitBy(world: World, fault: ConnectionFault, onlyEstablished: boolean) {
  const named = resolveNodes(world, fault.nodes);
  const isMeant = (one: number, other: number) =>
    named.includes(one) && (named.length === 1 || named.includes(other));
  const ends = endsOf(world, isMeant, onlyEstablished);
  const done = { ...fault, nodes: namesOf(world, named) };
  return { ends, done: ends.length === 0 ? { ...done, skipped: NONE_OPEN } : done };
}

/** `onlyEstablished`: a retransmitted handshake looks like a new connection to a firewall. */
function endsOf(
  world: World,
  isMeant: (one: number, other: number) => boolean,
  onlyEstablished: boolean,
): End[] {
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
  return all.filter(({ key }) => !spared.has(key) && !world.network.dropped.has(key));
}

/** The open connections that a node's protocol reports. */
function openStreams({ nodes, protocol }: World, node: number): readonly OpenStream[] {
  const state = nodes[node]?.state ?? null;
  return state === null ? [] : (protocol.streams?.(state) ?? []);
}

/** Helpers for gossip protocols. */
import { placeIn } from './places.ts';
import type { Effects, NodeId } from '../../sim/engine/index.ts';

/** A random other node, or undefined if there is none. */
export function randomPeer<Message, Timer extends string>(
  nodes: readonly NodeId[],
  effects: Effects<Message, Timer>,
): NodeId | undefined {
  const own = placeIn(nodes, effects.self);
  const others = own < 0 ? nodes.length : nodes.length - 1;
  if (others === 0) return undefined;
  const drawn = effects.choose(others);
  return nodes[own >= 0 && drawn >= own ? drawn + 1 : drawn];
}

/**
 * Gossip reaches all nodes in log2(n) + ln(n) rounds, with a tail that shrinks by a factor of e per
 * extra round (Pittel 1987). Forty rounds leave room for 1,000 nodes and for message loss.
 */
const ROUNDS = 40;

/** How long replicas may take to converge, given the gossip interval and the delay per hop. */
export function settleMsOf(gossipMs: number, delayMs: number): number {
  return ROUNDS * (gossipMs + delayMs);
}

/** What protocols have in common that tell a peer now and then what they know. */
import type { Effects, NodeId } from '../../sim/engine/index.ts';

/** Somebody else; undefined when there is nobody. */
export function drawPeer<Message, Timer extends string>(
  nodes: readonly NodeId[],
  effects: Effects<Message, Timer>,
): NodeId | undefined {
  const others = nodes.filter((node) => node !== effects.self);
  return others[others.length === 0 ? 0 : effects.choose(others.length)];
}

/**
 * Rumours reach everybody in log2(n) + ln(n) rounds and a tail that shrinks e-fold with each more
 * (Pittel 1987): forty leave room for clusters of a thousand, and for loss.
 */
const ROUNDS = 40;

/** How long replicas may differ that gossip so often, when a message and its disk take so long. */
export function settleMsOf(gossipMs: number, delayMs: number): number {
  return ROUNDS * (gossipMs + delayMs);
}

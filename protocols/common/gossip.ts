/** What protocols have in common that tell a peer now and then what they know. */
import type { Effects, NodeId } from '../../sim/engine/index.ts';

/** Somebody else; undefined when there is nobody. */
export function drawPeer<Message, Timer extends string>(
  nodes: readonly NodeId[],
  effects: Effects<Message, Timer>,
): NodeId | undefined {
  const own = nodes.indexOf(effects.self);
  const others = own < 0 ? nodes.length : nodes.length - 1;
  if (others === 0) return undefined;
  const drawn = effects.choose(others);
  return nodes[own >= 0 && drawn >= own ? drawn + 1 : drawn];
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

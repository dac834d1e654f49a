/** Who tells whom: what a broadcast costs, and how long it takes. */
import type { NodeId } from '../../sim/engine/index.ts';
import type { BroadcastEffects, BroadcastMessage, Post } from './messages.ts';
import type { BroadcastState } from './state.ts';

/** A node of the tree has so many children. */
const CHILDREN = 2;

/** Passes a post on that is new here; `from` is null at its author. */
export function spread(
  state: BroadcastState,
  post: Post,
  from: NodeId | null,
  effects: BroadcastEffects,
): void {
  const { self, nodes } = effects;
  const others = nodes.filter((node) => node !== self && node !== from);
  switch (state.options.spread) {
    case 'direct':
      if (from === null) tell(state, others, post, effects);
      return;
    case 'flood':
      tell(state, others, post, effects);
      return;
    case 'tree': {
      const own = nodes.indexOf(self);
      const isNear = (node: NodeId) => {
        const index = nodes.indexOf(node);
        return parentOf(index) === own || parentOf(own) === index;
      };
      tell(state, others.filter(isNear), post, effects);
    }
  }
}

export function tell(
  state: BroadcastState,
  nodes: readonly NodeId[],
  message: BroadcastMessage,
  effects: BroadcastEffects,
): void {
  for (const node of nodes) effects.send(node, message);
  state.sent += nodes.length;
}

/** In the tree that the order of the names makes; the first node has none. */
function parentOf(index: number): number {
  return index === 0 ? -1 : Math.floor((index - 1) / CHILDREN);
}

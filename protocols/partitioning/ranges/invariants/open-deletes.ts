/** The deletes that may still take effect. */
import type { WorldView } from '../../../../sim/engine/index.ts';
import { stateOf } from './nodes.ts';

/** A delete that a router has forwarded, or is about to. */
interface Delete {
  readonly key: string;
  readonly node: number;
  readonly incarnation: number;
  /** The router gives up at its next tick. */
  readonly isLastTry: boolean;
}

export interface OpenDeletes {
  readonly routed: readonly Delete[];
  /** The keys of deletes whose router gave up or crashed. Those may arrive at any time. */
  readonly abandoned: readonly string[];
}

export const NO_DELETES: OpenDeletes = { routed: [], abandoned: [] };

/** The open deletes after an event of this node. O(its requests + open deletes). */
export function deletesAfter(before: OpenDeletes, world: WorldView, node: number): OpenDeletes {
  const state = stateOf(world, node);
  if (state === null) return before;
  const incarnation = world.nodes[node]?.incarnation ?? 0;
  const own = state.routed
    .filter(({ request }) => request.command.type === 'delete')
    .map(({ request, ticks }) => ({
      key: request.command['key'] as string,
      node,
      incarnation,
      isLastTry: ticks >= state.options.patience,
    }));
  if (own.length === 0 && before.routed.length === 0) return before;
  const lost = before.routed
    .filter((one) => one.node === node && (one.isLastTry || one.incarnation !== incarnation))
    .map(({ key }) => key);
  return {
    routed: [...before.routed.filter((one) => one.node !== node), ...own],
    abandoned: lost.length === 0 ? before.abandoned : [...new Set([...before.abandoned, ...lost])],
  };
}

export function mayBeDeleted({ routed, abandoned }: OpenDeletes, key: string): boolean {
  return abandoned.includes(key) || routed.some((one) => one.key === key);
}

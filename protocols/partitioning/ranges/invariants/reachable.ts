/** A router finds the owner of a key in time. */
import { Stateless } from '../../../../invariants/index.ts';
import type { Finding, Invariant, WorldView } from '../../../../sim/engine/index.ts';
import { stateOf } from './nodes.ts';

/** Fails when an unreplicated directory is down. Not guaranteed, so scenarios must opt in. */
export const reachable: Invariant = {
  id: 'partitioning/reachable',
  title: "a router finds a key's owner before it runs out of retries",
  source: 'Bigtable (OSDI 2006), §5.1: the root of the directory is in Chubby',
  create: () =>
    new Stateless({
      hasSubject: (world, node) => (stateOf(world, node)?.routed.length ?? 0) > 0,
      check: lateRequest,
    }),
};

/** O(requests that this node routes). */
function lateRequest(world: WorldView, node: number): Finding | null {
  const state = stateOf(world, node);
  const late = state?.routed.find(({ ticks }) => ticks >= state.options.patience);
  if (late === undefined) return null;
  const name = world.nodeIds[node] ?? '';
  const { client, command } = late.request;
  const message = `${name} finds no owner for ${client}'s ${command.type} in ${late.ticks} tries`;
  return { message, facts: [{ text: message, node: name, event: world.eventIndex }] };
}

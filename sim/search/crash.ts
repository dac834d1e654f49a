/** How a strategy crashes a node. */
import { finish, mix, type World } from '../engine/index.ts';
import { sendsOf, type Fault } from '../faults/index.ts';
import type { Scope } from './scope.ts';

/**
 * The node that has sent several messages in the latest event, their number, and the types of which
 * it has sent more than one.
 */
export function latestBroadcast(
  world: World,
): { node: number; sends: number; types: string[] } | null {
  const sends = sendsOf(world, world.eventIndex);
  const [first] = sends;
  if (first === undefined || world.nodes[first.from]?.status !== 'up') return null;
  const own = sends.filter(({ from }) => from === first.from);
  if (own.length < 2) return null;
  const sent = own.map(({ payload }) => (payload as { type?: string }).type ?? '');
  const repeated = sent.filter((type, i) => sent.indexOf(type) < i);
  return { node: first.from, sends: own.length, types: [...new Set(repeated)] };
}

/**
 * If the test asks for cut broadcasts, a node that has just sent several messages may crash between
 * two of them. The choice depends only on the world, so a run can be repeated from its choices.
 */
export function crashOf(world: World, node: number, { extraFaults }: Scope): Fault {
  const id = world.nodeIds[node] as string;
  const broadcast = extraFaults?.includes('cut-broadcast') ? latestBroadcast(world) : null;
  if (broadcast?.node === node) {
    const sent = 1 + ((finish(mix(world.eventIndex, world.now)) >>> 0) % broadcast.sends);
    if (sent < broadcast.sends) return { kind: 'cut-broadcast', node: id, sent };
  }
  return { kind: 'crash', nodes: [id] };
}

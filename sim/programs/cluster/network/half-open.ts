/** Finds a connection that only one of its ends still knows. */
import type { OpenStream, World } from '../../../engine/index.ts';
import { programOn } from '../protocol.ts';

/** After these, a machine has forgotten its connections without a reset. */
const SILENT_ENDS: readonly unknown[] = ['crash', 'new-address'];

function streamsOf({ nodes, nodeIds }: World, host: string): readonly OpenStream[] {
  return programOn(nodes[nodeIds.indexOf(host)])?.life.streams() ?? [];
}

function hasEndedSilently({ struck }: World, host: string): boolean {
  for (let fault = struck; fault !== null; fault = fault.before) {
    const { kind, nodes } = fault.done;
    if (SILENT_ENDS.includes(kind) && Array.isArray(nodes) && nodes.includes(host)) return true;
  }
  return false;
}

function isLost(world: World, { key, peer, isOpening }: OpenStream): boolean {
  if (isOpening === true) return false;
  if (world.network.dropped.has(key)) return true;
  return hasEndedSilently(world, peer) && !streamsOf(world, peer).some((one) => one.key === key);
}

/** The connections of this kind that a host has opened, and still holds. */
export function halfOpenStreamsOf(world: World, host: string): OpenStream[] {
  // To list its streams, a process may have to repeat all its inputs.
  const mayHaveLost =
    world.network.dropped.size > 0 || world.nodeIds.some((id) => hasEndedSilently(world, id));
  if (!mayHaveLost) return [];
  return streamsOf(world, host).filter(
    (one) => one.up && one.isClosed !== true && isLost(world, one),
  );
}

/** The other end of such a connection of this host, or null. */
export function deadPeerOf(world: World, host: string): string | null {
  const isDead = (stream: OpenStream): boolean => isLost(world, stream);
  const streams = streamsOf(world, host);
  // A replica with a newer connection to that peer has noticed the loss, or never used the old one.
  const isReplaced = ({ peer }: OpenStream, i: number): boolean =>
    streams.slice(i + 1).some((later) => later.peer === peer && !isDead(later));
  return streams.find((one, i) => isDead(one) && !isReplaced(one, i))?.peer ?? null;
}

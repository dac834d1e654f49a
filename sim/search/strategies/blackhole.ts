/** A blackhole tests nothing until a program notices it, and a heartbeat may take a minute. */
import { recoveryUs, type World } from '../../engine/index.ts';

/** A program reconnects and catches up within this time. */
const REACTION_US = 10_000_000;

function hasOneSidedBreak({ struck }: World): boolean {
  for (let fault = struck; fault !== null; fault = fault.before) {
    if (fault.done.kind === 'one-sided-break') return true;
  }
  return false;
}

function holdsSilentConnection(world: World): boolean {
  const { nodes, network, protocol } = world;
  if (network.dropped.size === 0) return false;
  // A server that ends the old session of a client may harm its new one.
  const awaitsServers = hasOneSidedBreak(world);
  return nodes
    .flatMap(({ state }) => (state === null ? [] : (protocol.streams?.(state) ?? [])))
    .filter(({ up }) => up || awaitsServers)
    .some(({ key, isClosed }) => isClosed !== true && network.dropped.has(key));
}

/** Until when a finished run has to last for that, or 0. A workload's driver waits by itself. */
export function blackholeWaitsUntil(world: World): number {
  const noticedUs = world.lastFaultAt + recoveryUs(world);
  const isWaiting = !world.driver && world.now < noticedUs && holdsSilentConnection(world);
  return isWaiting ? noticedUs + REACTION_US : 0;
}

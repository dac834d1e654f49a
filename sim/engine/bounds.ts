/** How long a check for progress has to wait on a network whose loss and latency never end. */
import type { WorldView } from './view.ts';
import type { World } from './world-interface.ts';

/** The check for calls that hang, and the time it needs. A search gives it whole runs. */
export const OPERATIONS_END = 'programs/operations-end';
export const LEAST_HANG_US = 10_000_000;

/**
 * How many times longer progress takes under the network's steady loss; Infinity when nothing
 * arrives. A step of progress takes two round trips, so four messages in a row have to arrive.
 */
export function lossFactor(world: WorldView): number {
  const arrives = 1 - (world as World).network.config.lossPpm / 1_000_000;
  return Math.floor(1 / (arrives * arrives * arrives * arrives));
}

/**
 * `count` timeouts of a protocol with elections, stretched by loss. Infinity when a round trip
 * takes as long as a timeout: such protocols promise no progress then (Raft, §5.6).
 */
export function timeoutsMs(world: WorldView, count: number, timeoutMs: number): number {
  const { latencyUs, regionLatencyUs } = (world as World).network.config;
  const roundTripMs = (2 * Math.max(...(regionLatencyUs?.flat() ?? [latencyUs]))) / 1000;
  return roundTripMs >= timeoutMs ? Infinity : count * timeoutMs * lossFactor(world);
}

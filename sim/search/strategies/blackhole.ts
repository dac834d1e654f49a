/** A blackhole tests nothing until a program notices it, and a heartbeat may take a minute. */
import type { World } from '../../engine/index.ts';
import type { Played } from '../search-strategy.ts';
import { durationUntil, type Attempt, type Play, type Player } from './checked.ts';

/** The default recovery time of programs. */
const NOTICE_US = 90_000_000;
/** A program reconnects and catches up within this time. */
const REACTION_US = 10_000_000;

function deadlineOf({ lastFaultAt, config }: World): number {
  return lastFaultAt + (config.recoveryUs ?? NOTICE_US);
}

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

/** How much longer a finished run may have to last. A workload's driver waits by itself. */
export function timeToNotice(world: World): number {
  if (world.driver || !holdsSilentConnection(world)) return 0;
  return Math.max(0, deadlineOf(world) - world.now);
}

/** The same faults, in a run that lasts until the programs have reacted, or have had their time. */
export function* untilNoticed(
  player: Player,
  once: (play: Play) => Attempt,
  { world, timeline }: Played,
): Generator<void, Play, void> {
  const faults = timeline?.faults ?? [];
  const isNoticed = (one: World): boolean => one.now >= world.now && !holdsSilentConnection(one);
  const longestUs = durationUntil(world, deadlineOf(world));
  const trial = yield* once(player.fixed({ faults, durationUs: longestUs }, isNoticed));
  return player.fixed({ faults, durationUs: durationUntil(world, trial.world.now + REACTION_US) });
}

/** The one decision whether a cluster owes progress, once no further fault is to come. */
import type { Invariant, World } from '../engine/index.ts';
import { isRecovering } from './electorate.ts';
import { cutIn, disturbanceIn, lacksQuorum, latestFault, type Excuse } from './hindrance.ts';

/** The time that a check gets if it states none, on a network without loss. */
const USUAL_DEADLINE_US = 20_000_000;

/** A deadline is about this many times the delay at which elections begin to fail. */
const DELAYS_PER_DEADLINE = 100;
/** A queue that has taken this share of the time for recovery may have caused a stall. */
const QUEUE_SHARE = 0.25;

/** The deadline is a virtual time, in microseconds. */
export type Owed = { readonly deadlineUs: number } | { readonly excuse: Excuse };

export interface Check extends Pick<
  Invariant,
  'deadlineMs' | 'needsOnlyQuorum' | 'needsEveryLink'
> {
  /** A `lasting-cut` does not excuse it while the links within some quorum are sound. */
  readonly ignoresLastingCuts?: boolean;
}

/**
 * Until when the cluster must show progress, or why it need not. The time counts from
 * `lastFaultAt`, which a schedule also moves while it withholds an event.
 *
 * A `check` knows which nodes it needs, and its deadline allows for slight faults. So neither
 * excuses it. Without one, the question is about any quorum and any check, so every fault counts.
 */
export function progressOwed(world: World, check?: Check): Owed {
  const statedMs = check?.deadlineMs?.(world, world);
  const allowedUs =
    statedMs === undefined ? USUAL_DEADLINE_US * world.network.lossFactor : 1000 * statedMs;
  const excuse =
    cutIn(world) ??
    (check === undefined ? excuseOfCluster(world) : excuseOfCheck(world, check, allowedUs));
  return excuse === null ? { deadlineUs: world.lastFaultAt + allowedUs } : { excuse };
}

/** The excuse of `progressOwed`, or null if progress is owed. */
export function excuseIn(world: World, check?: Check): Excuse | null {
  const owed = progressOwed(world, check);
  return 'excuse' in owed ? owed.excuse : null;
}

function excuseOfCluster(world: World): Excuse | null {
  if (!lacksQuorum(world)) return disturbanceIn(world, null);
  const out = world.nodes.filter(
    ({ status, index }) => status !== 'up' || isRecovering(world, index),
  );
  const kind = out.some(({ status }) => status !== 'paused') ? 'crash' : 'pause';
  return { kind: 'nodes-down', fault: { kind, nodes: out.map(({ id }) => id) } };
}

function excuseOfCheck(world: World, check: Check, allowedUs: number): Excuse | null {
  const { network, now, lastFaultAt } = world;
  if (!Number.isFinite(allowedUs)) return { kind: 'slow-network', fault: null };
  const waitedUs = now > lastFaultAt ? now - lastFaultAt : allowedUs;
  // A message that a fault has delayed blocks its `fifo` link after that fault has ended.
  if (network.queuedUntil - lastFaultAt > QUEUE_SHARE * waitedUs) {
    return { kind: 'disturbed', fault: latestFault(world, 'delay', 'reorder', 'replay-old') };
  }
  return disturbanceIn(world, {
    harmlessUs: Math.min(waitedUs, allowedUs) / DELAYS_PER_DEADLINE,
    needsOnlyQuorum: check.needsOnlyQuorum === true && check.needsEveryLink !== true,
    ignoresLastingCuts: check.ignoresLastingCuts === true,
  });
}

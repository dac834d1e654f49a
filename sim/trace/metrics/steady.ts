/** What clients got after the start-up: latencies and availability. */
import type { World } from '../../engine/index.ts';
import { percentile } from './distribution.ts';
import type { Operations } from './operations.ts';
import { lengthOf, type Period } from './service.ts';

/** From the end of the start-up to the end of the load. Null if nothing was confirmed in it. */
export function steadyPeriod(operations: Operations, world: World): Period | null {
  const firstUs = operations.confirmed[0]?.endedUs ?? Infinity;
  const toUs = operations.loadEndUs(world);
  if (firstUs >= toUs) return null;
  let settledUs = caughtUpUs(operations, firstUs);
  if (world.clientsConfig?.workload.queueing?.()?.isShared)
    settledUs = drainedUs(operations, { fromUs: settledUs, toUs });
  settledUs = Math.min(settledUs, operations.firstFaultUs);
  // Clients that need half of the run to catch up are overloaded, which the figures must show.
  const isStartup = settledUs > firstUs && settledUs < (firstUs + toUs) / 2;
  return { fromUs: isStartup ? settledUs : firstUs, toUs };
}

/** When the operations that arrived before `firstUs` had ended, with those queued behind them. */
function caughtUpUs({ all }: Operations, firstUs: number): number {
  const busyUntil: number[] = [];
  let latestUs = firstUs;
  for (const { client, arrivedUs, endedUs } of all) {
    if (arrivedUs >= Math.max(firstUs, busyUntil[client] ?? 0)) continue;
    busyUntil[client] = endedUs;
    latestUs = Math.max(latestUs, endedUs);
  }
  return latestUs;
}

/**
 * When the first operation arrived that took at most the median. A shared queue passes its backlog
 * on to the nodes at once, so they are still behind when the clients have caught up.
 */
function drainedUs(operations: Operations, period: Period): number {
  const medianMs = percentile(latenciesIn(operations, period), 0.5) ?? 0;
  const usual = operations.confirmed.find(
    ({ arrivedUs, endedUs }) =>
      arrivedUs >= period.fromUs && (endedUs - arrivedUs) / 1000 <= medianMs,
  );
  return usual?.arrivedUs ?? period.fromUs;
}

/** The milliseconds from arrival to confirmation of what arrived in the period, ascending. */
export function latenciesIn({ confirmed }: Operations, period: Period | null): number[] {
  if (period === null) return [];
  return confirmed
    .filter(({ arrivedUs }) => arrivedUs >= period.fromUs && arrivedUs < period.toUs)
    .map(({ arrivedUs, endedUs }) => (endedUs - arrivedUs) / 1000)
    .sort((a, b) => a - b);
}

const LEAST_OUTAGE_US = 150_000;
const OUTAGE_ROUND_TRIPS = 10;

/** Clients that wait longer than this for any confirmation see an outage. */
export function longestWaitUs({ config }: World): number {
  const { latencyUs, regionLatencyUs } = config.network;
  const slowestUs = Math.max(latencyUs, ...(regionLatencyUs?.flat() ?? []));
  return Math.max(LEAST_OUTAGE_US, OUTAGE_ROUND_TRIPS * 2 * (slowestUs + config.disk.syncUs));
}

/**
 * The share of time outside outages, from the first confirmation until random faults end. A wait
 * is an outage if it is long, or if it lasts to the end of a failover.
 */
export function availabilityOf(
  operations: Operations,
  world: World,
  failoverEndsUs: readonly number[],
): number | null {
  const patienceUs = longestWaitUs(world);
  const calmUs = world.readyAt + (world.config.randomFaultsUntilUs ?? Infinity);
  const toUs = Math.min(operations.loadEndUs(world), calmUs);
  const fromUs = operations.confirmed[0]?.endedUs ?? Infinity;
  if (fromUs >= toUs) {
    const waitedUs = toUs - (operations.all[0]?.begunUs ?? toUs);
    return waitedUs > patienceUs && operations.outcomes.ok === 0 ? 0 : null;
  }
  const isOutage = (wait: Period): boolean =>
    lengthOf(wait) > patienceUs || failoverEndsUs.some((us) => wait.fromUs < us && us <= wait.toUs);
  const lostUs = waitsOf(operations, world.now)
    .filter((wait) => isOutage(wait) && wait.fromUs < toUs)
    .reduce((sum, wait) => sum + Math.min(wait.toUs, toUs) - wait.fromUs, 0);
  return 1 - lostUs / (toUs - fromUs);
}

/** The gap after each confirmation, without its first part in which all clients were idle. */
function waitsOf({ all, confirmed }: Operations, endUs: number): Period[] {
  let oldest = 0;
  return confirmed.map(({ endedUs }, i) => {
    while ((all[oldest]?.endedUs ?? Infinity) <= endedUs) oldest++;
    const toUs = confirmed[i + 1]?.endedUs ?? endUs;
    return { fromUs: Math.max(endedUs, all[oldest]?.begunUs ?? toUs), toUs };
  });
}

/** Warns of an open workload whose operations wait for its clients. */
import { addFact, type Tally, type World } from '../engine/index.ts';
import { reason, type Reason } from '../reasons/index.ts';
import { backlogUs } from '../trace/metrics/index.ts';

/** With this share of the arrivals, the 99th percentile of latency includes a typical wait. */
const NOTABLE_SHARE = 0.02;

export function tallyBacklog(world: World, tally: Tally): void {
  const { arrivals = 0, needlessWaits = 0 } = world.clientsConfig?.workload.queueing?.() ?? {};
  if (needlessWaits > NOTABLE_SHARE * arrivals) addFact(tally, 'needless-waits');
  const waitedUs = backlogUs(world);
  if (waitedUs === null) return;
  addFact(tally, 'backlog');
  addFact(tally, 'backlog-us', Math.round(waitedUs));
}

/** A search withholds events on purpose, so its backlogs say nothing about the load. */
export function backlogWarnings(tally: Readonly<Tally>): Reason[] {
  const { backlog = 0, 'backlog-us': totalUs = 0, runs = 0, searched } = tally;
  if (searched !== undefined) return [];
  if (2 * backlog > runs)
    return [reason('workload-backlog', { waitedMs: Math.round(totalUs / backlog / 1000) })];
  return 2 * (tally['needless-waits'] ?? 0) > runs ? [reason('queue-not-shared', {})] : [];
}

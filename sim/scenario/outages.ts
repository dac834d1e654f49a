/** The timeline that Schism writes for a file that states only a problem. */
import { formatDuration, isOutageGroup } from '../support/values/index.ts';
import { mayLie } from './byzantine.ts';
import { attemptTimeoutMs } from './prepare/clients.ts';
import type { Scenario } from './schema/scenario.ts';
import { removing, setting, type Edit } from './write/edit.ts';

/** What the advice says about a problem's faults. */
export interface Outages {
  /** The nodes of each outage, as a timeline names them. */
  readonly groups: readonly string[];
  /** The regions whose loss exceeds the tolerance. */
  readonly uncoveredRegions: readonly string[];
  /** How long the protocol takes to notice a failure. */
  readonly timeoutMs: number;
}

/** Lengths in timeouts, either of the protocol or of a client, whichever is longer. */
const START = 3;
const DOWN = 5;
const RECOVERY = 2;

/** How long an outage lasts. The service must have recovered after half of it. */
export function outageMs(timeoutMs: number, attemptMs: number): number {
  return DOWN * Math.max(timeoutMs, attemptMs);
}

interface Lengths {
  /** The duration without outages. */
  readonly plainUs: number;
  /** The longest duration with them. */
  readonly mostUs: number;
}

/**
 * Puts the outages at the end of the run, one after the other. Random partitions and Byzantine
 * faults end before them, because both at once would exceed the tolerance. A run that is too short
 * for the outages gets none.
 */
export function scheduleOutages(
  scenario: Scenario,
  { groups, uncoveredRegions, timeoutMs }: Outages,
  { plainUs, mostUs }: Lengths,
): { readonly edits: Edit[]; readonly durationUs: number } {
  const { network_assumptions: network, max_events: maxEvents } = scenario;
  const unitUs = 1000 * Math.max(timeoutMs, attemptTimeoutMs(scenario));
  const eachUs = (DOWN + RECOVERY) * unitUs;
  const allUs = groups.length * eachUs;
  const hasRandomFaults = network.partition_probability > 0 || mayLie(network);
  // The last quarter of the time before the outages is for recovering from random faults.
  const earliestUs = (hasRandomFaults ? 4 * RECOVERY : START) * unitUs;
  const wantedUs = Math.max(plainUs + (hasRandomFaults ? allUs : 0), earliestUs + allUs);
  const durationUs = Math.min(wantedUs, mostUs);
  const startUs = durationUs - allUs;
  const marker = setting({ outages: { uncovered_regions: uncoveredRegions } });
  if (groups.length === 0 || startUs < earliestUs) {
    // With hundreds of voters, the first election may come after the usual end.
    const startedUs = Math.min(Math.max(plainUs, START * 1000 * timeoutMs), mostUs);
    return { edits: uncoveredRegions.length > 0 ? marker : [], durationUs: startedUs };
  }
  const faults = groups.map((crash, i) => ({
    at: formatDuration(startUs + i * eachUs),
    crash,
    for: formatDuration(DOWN * unitUs),
  }));
  const until = formatDuration(Math.floor((3 * startUs) / 4));
  const added = {
    faults,
    ...(hasRandomFaults && { random_faults: { kinds: [], until } }),
    // A cluster that fits the limit without the outages must fit with them.
    ...(durationUs > plainUs && { max_events: Math.ceil((maxEvents * durationUs) / plainUs) }),
  };
  return { edits: [...marker, ...setting(added)], durationUs };
}

/** False once a search or a user has added other faults to that timeline. */
export function hasOnlyOutages({ outages, faults }: Scenario): boolean {
  if (outages === undefined || faults.length === 0) return false;
  return faults.every(({ crash }) => crash?.every(isOutageGroup) === true);
}

export function removingOutages(scenario: Scenario): Edit[] {
  return hasOnlyOutages(scenario) ? removing('faults', 'random_faults') : [];
}

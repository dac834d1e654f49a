/**
 * What `run` adds to a plain file, which states a cluster but no work for it: time to check
 * liveness, and a pace for the clients that a cluster of its size can afford.
 */
import { LONGEST_US, Network } from '../engine/index.ts';
import { FAULTY_SHARE } from '../faults/index.ts';
import { formatDuration } from '../support/values/index.ts';
import { mayLie } from './byzantine.ts';
import type { ProtocolEntry } from './catalogue.ts';
import { largestLatencyMs } from './prepare/clients.ts';
import { factsOf } from './prepare/facts.ts';
import { networkOf } from './prepare/prepare.ts';
import { hasPlannedFaults, randomFaultsEnd } from './prepare/timeline.ts';
import type { Scenario } from './schema/scenario.ts';
import type { Edit } from './write/edit.ts';

export const DEFAULT_CLIENTS = 3;
export const LATENCIES_PER_OPERATION = 4;
/** The default of `pause_max`. */
const USUAL_PAUSE_US = 10_000;

/** Covers the wait for the first request, and timeouts that have grown during the faults. */
const DEADLINE_MARGIN = 1.5;
/** Heavy loss stretches a deadline without limit, so a run grows by at most this factor. */
const MOST_GROWTH = 10;

/**
 * Lengthens a run of `usualUs` until the deadline of liveness has passed, because the check cannot
 * fail sooner. Random faults end when they would have ended in the shorter run.
 */
export function timeForLiveness(
  scenario: Scenario,
  entry: ProtocolEntry,
  usualUs: number,
): { readonly edits: Edit[]; readonly durationUs: number } {
  const neededUs = DEADLINE_MARGIN * deadlineUs(scenario, entry);
  const isPlanned = hasPlannedFaults(scenario);
  const faultsEndUs = isPlanned ? randomFaultsEnd({ ...scenario, duration: usualUs }) : 0;
  const forDrawnUs = scenario.drawsFaults ? neededUs / (1 - FAULTY_SHARE) : 0;
  const wantedUs = 1_000_000 * Math.ceil(Math.max(faultsEndUs + neededUs, forDrawnUs) / 1_000_000);
  const durationUs = Math.min(wantedUs, MOST_GROWTH * usualUs, LONGEST_US);
  if (durationUs <= usualUs) return { edits: [], durationUs: usualUs };
  if (!isPlanned) return { edits: [], durationUs };
  const edits: Edit[] = [{ path: ['random_faults', 'until'], value: formatDuration(faultsEndUs) }];
  if (scenario.random_faults === undefined) {
    edits.push({ path: ['random_faults', 'kinds'], value: [] });
  }
  return { edits, durationUs };
}

function deadlineUs(scenario: Scenario, entry: ProtocolEntry): number {
  const options = entry.options(scenario.options, factsOf(scenario), scenario.mutants);
  const network = new Network(networkOf(scenario));
  const deadlines = entry.invariants.map((one) => one.deadlineMs?.({ options, network }) ?? 0);
  return 1000 * Math.max(0, ...deadlines.filter(Number.isFinite));
}

/** The events that the clients may cause: a run of a few seconds. */
const USUAL_EVENTS = 300_000;
/** A large cluster may exceed that to get the fewest operations, up to this share of its limit. */
const SHARE_OF_MAX_EVENTS = 0.1;
/** With fewer, the time after the faults may have none. */
const FEWEST_OPERATIONS = 24;
const EVENTS_PER_NODE = 6;
const EVENTS_PER_LINK = 4;
/** Lies are further events, and each costs several times as much as a message. */
const BYZANTINE_FACTOR = 4;

/** Slows down the clients of a large cluster. Null if it cannot afford clients at all. */
export function affordablePace(
  scenario: Scenario,
  { allToAll }: ProtocolEntry,
  durationUs: number,
): Edit[] | null {
  const { nodes } = scenario.cluster_config;
  const honestEvents = allToAll ? EVENTS_PER_LINK * nodes * nodes : EVENTS_PER_NODE * nodes;
  const eventsEach = honestEvents * (mayLie(scenario.network_assumptions) ? BYZANTINE_FACTOR : 1);
  const most = (SHARE_OF_MAX_EVENTS * scenario.max_events) / eventsEach;
  if (most < FEWEST_OPERATIONS) return null;
  const operations = Math.min(most, Math.max(FEWEST_OPERATIONS, USUAL_EVENTS / eventsEach));
  const operationUs = LATENCIES_PER_OPERATION * 1000 * largestLatencyMs(scenario);
  return pausing((DEFAULT_CLIENTS * durationUs) / operations - operationUs);
}

/** Lets clients pause for this long on average, unless they do so anyway. */
export function pausing(meanUs: number): Edit[] {
  if (meanUs <= USUAL_PAUSE_US) return [];
  const value = { kind: 'closed', pause_max: formatDuration(2 * Math.ceil(meanUs)) };
  return [{ path: ['workload', 'arrivals'], value }];
}

/** What Multi-Paxos promises with given options, and which valid options make no sense. */
import type {
  ClusterFacts,
  OptionProblem,
  StatedPromises,
  Timeout,
} from '../../sim/scenario/index.ts';
import { further, ofHonestNodes } from './invariants/index.ts';
import type { MultiPaxosOptions } from './options.ts';
import { paperRules } from './rules.ts';

/** These rest on the overlap of the quorums. The other invariants are about one node or ballot. */
const NEED_OVERLAP = [
  'multi-paxos/agreement',
  'multi-paxos/integrity',
  'multi-paxos/chosen-by-quorum',
  'multi-paxos/log-prefix',
  'multi-paxos/configuration-of-slot',
  'multi-paxos/change-kept',
  'history/linearizable',
];

/** Latencies vary around their median, so a timeout needs this many median round trips. */
const ROUND_TRIPS = 2;

export function promises(options: MultiPaxosOptions, facts: ClusterFacts): StatedPromises {
  const level = options.reads === 'local' && ({ consistency: 'nothing' } as const);
  const waived = facts.byzantine ? ofHonestNodes.map(({ id }) => id) : [];
  if (!doQuorumsOverlap(options, facts)) {
    return { ...level, waived, atRisk: NEED_OVERLAP, progress: false };
  }
  return {
    ...level,
    waived,
    kept: facts.byzantine ? [] : further.map(({ id }) => id),
    progress: hasTimeForCampaigns(options, facts) && keepsItsLeader(options, facts),
  };
}

function doQuorumsOverlap(options: MultiPaxosOptions, { nodes }: ClusterFacts): boolean {
  const acceptors = options.acceptors?.length ?? nodes;
  const prepare = paperRules.prepareQuorum(options, acceptors, acceptors);
  return prepare + paperRules.acceptQuorum(options, acceptors) > acceptors;
}

/** A proposer writes its ballot and sends it, and an acceptor does the same with its promise. */
function roundTripMs({ nodes, latencyMs, syncMs }: ClusterFacts): number {
  return nodes === 1 ? syncMs : 2 * (latencyMs + syncMs);
}

/** PMS §2.4: phase 1 must end before its proposer, or a rival, starts the next ballot. */
function hasTimeForCampaigns(options: MultiPaxosOptions, facts: ClusterFacts): boolean {
  const { electionTimeoutMinMs, electionTimeoutMaxMs } = options;
  const timeoutMs = hasRivals(options, facts) ? electionTimeoutMinMs : electionTimeoutMaxMs;
  return timeoutMs > 0 && timeoutMs >= ROUND_TRIPS * roundTripMs(facts);
}

/** Heartbeats keep rivals quiet. They also time what a leader sends again. */
function keepsItsLeader(options: MultiPaxosOptions, facts: ClusterFacts): boolean {
  const { heartbeatMs, electionTimeoutMinMs, electionTimeoutMaxMs } = options;
  if (!hasRivals(options, facts)) return facts.nodes === 1 || heartbeatMs <= electionTimeoutMaxMs;
  return heartbeatMs + roundTripMs(facts) <= electionTimeoutMinMs;
}

function hasRivals({ proposers, learners }: MultiPaxosOptions, { nodes }: ClusterFacts): boolean {
  return ((proposers ?? learners)?.length ?? nodes) > 1;
}

export function optionWarnings(
  written: Readonly<Record<string, unknown>>,
  options: MultiPaxosOptions,
  facts: ClusterFacts,
): OptionProblem[] {
  return [
    ...timeoutWarnings(options, facts),
    ...(options.reads === 'lease' ? leaseWarnings(options, facts) : []),
    ...unusedOptions(written, options),
  ];
}

export function timeouts(
  written: Readonly<Record<string, unknown>>,
  options: MultiPaxosOptions,
  facts: ClusterFacts,
): Timeout[] {
  const election = {
    option: 'election_timeout_ms',
    isStated: 'election_timeout_ms' in written,
    leastMs: options.electionTimeoutMinMs,
    mostMs: options.electionTimeoutMaxMs,
    neededMs: roundTripMs(facts),
    precedesLeader: true,
  };
  return [election];
}

function timeoutWarnings(options: MultiPaxosOptions, facts: ClusterFacts): OptionProblem[] {
  const { heartbeatMs, electionTimeoutMinMs, electionTimeoutMaxMs } = options;
  const warnings: OptionProblem[] = [];
  if (electionTimeoutMaxMs <= roundTripMs(facts)) {
    const message =
      `a timeout of at most ${electionTimeoutMaxMs} ms ends a campaign before its promises ` +
      `arrive, which takes ${roundTripMs(facts)} ms; raise it`;
    warnings.push({ option: 'election_timeout_ms', message });
  }
  if (heartbeatMs >= electionTimeoutMinMs && hasRivals(options, facts)) {
    const message =
      `a proposer may time out after ${electionTimeoutMinMs} ms, between two heartbeats that are ` +
      `${heartbeatMs} ms apart; send them more often, or raise election_timeout_ms`;
    warnings.push({ option: 'heartbeat_ms', message });
  }
  return warnings;
}

/** A grant counts only before the next heartbeat, and before the lease that it grants has ended. */
function leaseWarnings(options: MultiPaxosOptions, facts: ClusterFacts): OptionProblem[] {
  const needsOthers =
    paperRules.acceptQuorum(options, options.acceptors?.length ?? facts.nodes) > 1;
  const grantMs = needsOthers ? 2 * facts.latencyMs : 0;
  const masterMs = paperRules.masterLeaseMs(options);
  const result = `but grants take ${grantMs} ms, so reads go through the log; raise it`;
  if (masterMs <= grantMs) {
    const message = `after the margin for clock drift, the lease lasts ${masterMs} ms, ${result}`;
    return [{ option: 'lease_ms', message }];
  }
  if (options.heartbeatMs > grantMs) return [];
  const message = `a grant counts for one heartbeat of ${options.heartbeatMs} ms, ${result}`;
  return [{ option: 'heartbeat_ms', message }];
}

function unusedOptions(
  written: Readonly<Record<string, unknown>>,
  { reads, snapshotThreshold, trailingSlots }: MultiPaxosOptions,
): OptionProblem[] {
  const ofLeases = reads === 'lease' ? [] : ['lease_ms', 'clock_drift_ppm'];
  const warnings = ofLeases
    .filter((option) => written[option] !== undefined)
    .map((option) => ({ option, message: 'it has an effect only with reads: lease' }));
  if (snapshotThreshold > 0 || trailingSlots === 0) return warnings;
  const message = 'it has no effect, because snapshot_threshold: 0 keeps all slots';
  return [...warnings, { option: 'trailing_slots', message }];
}

/** Scales down advice whose cluster is too large, or whose network is too slow, to simulate. */
import {
  configure,
  failureScenarios,
  familyOf,
  participantsOf,
  replicasPerKey,
  type Advice,
  type Participants,
  type Situation,
} from '../../../advisor/index.ts';

export interface ScaledAdvice {
  readonly advice: Advice;
  /** Whether the configuration is exactly the recommended one. */
  readonly isExact: boolean;
  /** What was scaled down. */
  readonly remarks: readonly string[];
  /** The values with which the requirements would be simulated as they are. */
  readonly limits: readonly Limit[];
}

/** A key of the requirements, and the value to which it was scaled down. */
export interface Limit {
  readonly key: 'nodes' | 'failure_tolerance' | 'latency_ms';
  readonly value: number;
}

/** The largest f that is simulated. It is lower for PBFT, whose message count is quadratic. */
const MAX_FAILURES = { crashes: 19, lies: 4 };

/**
 * The node limit if the configuration does not depend on the cluster size. Two groups always fit.
 */
const ENOUGH_NODES = 9;

/**
 * Higher latencies and timeouts behave the same, but would exceed the maximum duration of a run.
 */
const SLOWEST_MS = 1500;
const LONGEST_TIMEOUT_MS = 80_000;

export function scaleDown(asked: Advice): ScaledAdvice {
  const { protocol, participants } = asked;
  const situation = smallerOf(asked);
  const limits = limitsOf(asked.situation, situation);
  const smaller = participantsOf(protocol, situation);
  const configuration = configurationOf(asked, smaller);
  const advice = { ...asked, participants: smaller, configuration };
  const isExact = JSON.stringify(configuration) === JSON.stringify(asked.configuration);
  const remarks = remarksOn(asked, advice);
  if (smaller.nodes === participants.nodes) return { advice, isExact, remarks, limits };
  const trials = failureScenarios(protocol, smaller, configuration);
  // Keep the original descriptions and expectations, but use faults that fit the smaller cluster.
  const failures = asked.failures.map((failure, i) => {
    const faults = trials[i]?.trial.faults ?? failure.trial.faults;
    return { ...failure, trial: { ...failure.trial, faults } };
  });
  return { advice: { ...advice, failures }, isExact, remarks, limits };
}

function limitsOf(asked: Situation, smaller: Situation): Limit[] {
  const keys = [
    ['nodes', 'nodes'],
    ['failure_tolerance', 'failures'],
    ['latency_ms', 'latencyMs'],
  ] as const;
  return keys
    .filter(([, field]) => smaller[field] < asked[field])
    .map(([key, field]) => ({ key, value: smaller[field] }));
}

function smallerOf({ protocol, situation }: Advice): Situation {
  const most = situation.byzantine ? MAX_FAILURES.lies : MAX_FAILURES.crashes;
  const failures = Math.min(situation.failures, most);
  const smaller = { ...situation, failures, latencyMs: Math.min(situation.latencyMs, SLOWEST_MS) };
  switch (familyOf(protocol)) {
    case 'leader':
    case 'liars':
    case 'quorum':
    case 'primary':
      return smaller;
    case 'ring':
    case 'directory':
    case 'shards': {
      const enough = Math.max(ENOUGH_NODES, 2 * replicasPerKey(smaller));
      return { ...smaller, nodes: Math.min(situation.nodes, enough) };
    }
    default: {
      const nodes = Math.min(situation.nodes, ENOUGH_NODES);
      return { ...smaller, nodes, failures: Math.min(failures, Math.floor((nodes - 1) / 2)) };
    }
  }
}

/** Scales the quorum down, but keeps the recommended timeouts if possible. */
function configurationOf({ protocol, participants, configuration }: Advice, smaller: Participants) {
  const own = configure(protocol, smaller).configuration;
  const isAsSlow = smaller.latencyMs === participants.latencyMs;
  if (!isAsSlow || configuration.timeout_ms > LONGEST_TIMEOUT_MS) return own;
  return { ...configuration, quorum_size: own.quorum_size };
}

function remarksOn(asked: Advice, simulated: Advice): string[] {
  const scaled: readonly (readonly [simulated: number, asked: number, text: string])[] = [
    [simulated.participants.nodes, asked.participants.nodes, 'nodes'],
    [simulated.participants.latencyMs, asked.participants.latencyMs, 'ms of latency'],
    [simulated.configuration.quorum_size, asked.configuration.quorum_size, 'nodes per quorum'],
    [simulated.configuration.timeout_ms, asked.configuration.timeout_ms, 'ms of timeout'],
  ];
  return scaled
    .filter(([one, other]) => one !== other)
    .map(
      ([one, other, text]) =>
        `scaled down to ${one} ${text}, because simulating ${other} would take too long`,
    );
}

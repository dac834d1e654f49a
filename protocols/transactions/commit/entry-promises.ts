/** What two- and three-phase commit promise with given options, and which options make no sense. */
import type { ClusterFacts, OptionProblem, StatedPromises } from '../../../sim/scenario/index.ts';
import { usualRoundTripMs } from '../entry-options.ts';
import type { CommitOptions } from './options.ts';

/** What three-phase commit may lose if it takes a slow node for a failed one. */
const RESTS_ON_TIMING = [
  'transactions/atomicity',
  'transactions/validity',
  'transactions/non-blocking',
  'history/linearizable',
];

export function twoPhasePromises(options: CommitOptions, facts: ClusterFacts): StatedPromises {
  const { deadlocks } = options;
  // Detection needs its node, and a timeout may be longer than the deadline of the check.
  const prevents =
    deadlocks === 'wait-die' || deadlocks === 'wound-wait' || deadlocks === 'ordering';
  return {
    // It is about a participant and a coordinator that fail apart.
    idle: facts.nodes === 1 ? ['transactions/decision-is-durable'] : [],
    progress: deadlocks !== 'none' && waitsForAnswers(options, facts),
    kept: [
      ...(deadlocks === 'none' ? [] : ['transactions/progress']),
      ...(prevents && waitsForAnswers(options, facts) ? ['transactions/no-deadlock'] : []),
    ],
  };
}

export function threePhasePromises(options: CommitOptions, facts: ClusterFacts): StatedPromises {
  const promises = twoPhasePromises(options, facts);
  const isTimely = options.patience >= leastPatience(options, facts) && !mayQueue(facts);
  return isTimely ? promises : { ...promises, atRisk: RESTS_ON_TIMING };
}

/** Clients and resends lengthen the queue of a node, so no patience is sure to cover it. */
function mayQueue({ nodes, messageCostMs = 0 }: ClusterFacts): boolean {
  return nodes > 1 && messageCostMs > 0;
}

/** Otherwise the coordinator aborts attempts before their shards can answer. */
function waitsForAnswers({ patience, resendMs }: CommitOptions, facts: ClusterFacts): boolean {
  return facts.nodes === 1 || patience * resendMs > usualRoundTripMs(facts);
}

/**
 * The termination protocol needs two round trips, each rounded up to whole ticks. The last
 * PreCommit of a failed node arrives during the first, and the second reports it.
 */
function leastPatience({ resendMs }: CommitOptions, facts: ClusterFacts): number {
  if (facts.nodes === 1) return 1;
  const { longestLatencyMs = facts.latencyMs, syncMs } = facts;
  // A message may wait for a sync that has begun, and then for its own.
  const roundTripMs = 2 * (longestLatencyMs + 2 * syncMs);
  return 2 * (Math.floor(roundTripMs / resendMs) + 1);
}

type Written = Readonly<Record<string, unknown>>;

export function twoPhaseWarnings(
  written: Written,
  options: CommitOptions,
  facts: ClusterFacts,
): OptionProblem[] {
  const { patience, resendMs } = options;
  const tooShort =
    `${patience} × ${resendMs} ms is less than a round trip of ${usualRoundTripMs(facts)} ms, ` +
    'so coordinators abort without a fault; raise patience or resend_ms';
  return [
    ...(waitsForAnswers(options, facts) ? [] : [{ option: 'patience', message: tooShort }]),
    ...unusedTimeouts(written, options),
  ];
}

export function threePhaseWarnings(
  written: Written,
  options: CommitOptions,
  facts: ClusterFacts,
): OptionProblem[] {
  const least = leastPatience(options, facts);
  const unsafe =
    'three-phase commit may take a slow node for a failed one, and lose atomicity; with this ' +
    `network and ticks of ${options.resendMs} ms it needs at least ${least}`;
  const busy =
    'messages may queue at a busy node for longer than that, so three-phase commit may take it ' +
    'for a failed one, and lose atomicity; remove message_cost_ms, or use two-phase-commit';
  const unused = 'it has no effect, because three-phase commit always asks all participants';
  return [
    ...(options.patience < least ? [{ option: 'patience', message: unsafe }] : []),
    ...(mayQueue(facts) ? [{ option: 'patience', message: busy }] : []),
    ...(written['termination'] === undefined ? [] : [{ option: 'termination', message: unused }]),
    ...unusedTimeouts(written, options),
  ];
}

function unusedTimeouts(written: Written, { deadlocks }: CommitOptions): OptionProblem[] {
  return Object.entries({ lock_timeout_ms: 'timeout', detect_ms: 'detection' })
    .filter(([option, policy]) => written[option] !== undefined && deadlocks !== policy)
    .map(([option, policy]) => ({
      option,
      message: `it has no effect without deadlocks: ${policy}`,
    }));
}

/** What PBFT promises with given options, and which options make no sense. */
import type {
  ClusterFacts,
  OptionProblem,
  StatedPromises,
  Timeout,
} from '../../sim/scenario/index.ts';
import { sparingMutants } from '../common/entry.ts';
import { executedOnce } from './invariants/agreement.ts';
import { replicasCatchUp, restartPrepares } from './invariants/catch-up.ts';
import { liveness } from './invariants/liveness.ts';
import { LEAST_TIMEOUT_MS, TIMEOUTS } from './invariants/progress.ts';
import { everyClientServed } from './invariants/served.ts';
import { pbftMutants } from './mutants/index.ts';
import { requestMs, type PbftOptions } from './options.ts';
import { faultsTolerated } from './state.ts';

/** A recovery needs a few rounds of retransmission in each of a few views. */
const STATUS_ROUNDS = 8;
/** Eight doublings leave four for faulty primaries. */
const MOST_GROWTH = 256;

export function promisesWith(
  options: PbftOptions,
  facts: ClusterFacts,
  mutants: readonly string[],
): StatedPromises {
  // A retry takes effect again, and a replica cannot tell that it was served. The history is
  // linearizable up to the first such retry, and default clients go on checking that.
  if (!options.deduplicate) return { atRisk: [executedOnce.id], progress: false };
  // §5.2: a faulty backup can relay a request whose MAC only the primary accepts. If its client
  // does not retry, no backup learns of the request.
  const mayDamageMacs = options.authenticators === true && facts.byzantine;
  const ofOneReplica = [replicasCatchUp.id, restartPrepares.id];
  return {
    atRisk: mayDamageMacs ? [liveness.id] : [],
    kept: [everyClientServed.id, ...sparingMutants(ofOneReplica, pbftMutants, mutants)],
    progress: recoversInTime(options, facts),
  };
}

/** PBFT recovers with any timeouts, but the deadline of its checks counts view-change timeouts. */
function recoversInTime(options: PbftOptions, facts: ClusterFacts): boolean {
  const { viewChangeMs, statusMs, fetchMs } = options;
  const neededMs = requestMs(facts.latencyMs, facts.syncMs);
  const timeoutMs = Math.max(viewChangeMs, LEAST_TIMEOUT_MS);
  const deadlineMs = TIMEOUTS * timeoutMs;
  // A replica asks the signers of a checkpoint in turn, and f + 1 of them may be down.
  const fetches = faultsTolerated(facts.nodes) + 2;
  return (
    timeoutMs >= neededMs &&
    MOST_GROWTH * viewChangeMs >= neededMs &&
    STATUS_ROUNDS * statusMs <= deadlineMs &&
    fetches * fetchMs <= deadlineMs / 4
  );
}

/** By the option's name in a scenario. The caller keeps those that the scenario has written. */
export function doubtsAbout(options: PbftOptions, facts: ClusterFacts): OptionProblem[] {
  const { viewChangeMs, statusMs, fetchMs, maxInProgress, windowSize } = options;
  const neededMs = requestMs(facts.latencyMs, facts.syncMs);
  const doubts = [
    ...repetitionDoubts('status_ms', statusMs, viewChangeMs, facts),
    ...repetitionDoubts('fetch_ms', fetchMs, viewChangeMs, facts),
  ];
  if (viewChangeMs < neededMs) {
    const message =
      `a request takes about ${Math.ceil(neededMs)} ms, so backups that wait ${viewChangeMs} ms ` +
      'replace correct primaries; use a longer time';
    doubts.push({ option: 'view_change_ms', message });
  }
  if (maxInProgress > windowSize) {
    const message = `the window allows only ${windowSize} batches in progress; use at most that`;
    doubts.push({ option: 'max_in_progress', message });
  }
  return doubts;
}

export function timeouts(
  written: Readonly<Record<string, unknown>>,
  { viewChangeMs }: PbftOptions,
  { latencyMs, syncMs }: ClusterFacts,
): Timeout[] {
  const viewChange = {
    option: 'view_change_ms',
    isStated: 'view_change_ms' in written,
    leastMs: viewChangeMs,
    mostMs: viewChangeMs,
    neededMs: requestMs(latencyMs, syncMs),
    precedesLeader: false,
  };
  return [viewChange];
}

/** For the time after which a replica asks again. */
function repetitionDoubts(
  option: string,
  periodMs: number,
  viewChangeMs: number,
  { latencyMs }: ClusterFacts,
): OptionProblem[] {
  if (periodMs < latencyMs) {
    const message =
      `a replica asks again before its question has arrived, which takes ${latencyMs} ms; ` +
      'use a longer time';
    return [{ option, message }];
  }
  if (periodMs <= viewChangeMs) return [];
  const message =
    `a replica that has missed a message leaves its view after ${viewChangeMs} ms, before it ` +
    'asks again; use less than view_change_ms';
  return [{ option, message }];
}

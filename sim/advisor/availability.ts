/** What clients do while nodes are down, and what service they can expect. */
import { defaultAttemptMs, outageMs } from '../scenario/index.ts';
import type { Configuration } from './configure.ts';
import type { ProtocolName } from './protocols.ts';
import type { Rationale } from './reason.ts';
import { roundTripMs, type Situation } from './situation.ts';

type AdvisedRetry = { readonly avoid_ms: number; readonly attempt_timeout_ms?: number };

/** These wait for no election and no lock, so a node that is slow to answer is probably down. */
const PROMPT: readonly ProtocolName[] = ['quorum-register', 'consistent-hashing', 'crdt'];
const ROUND_TRIPS_PER_ATTEMPT = 10;

/** The advised fields of a scenario's `retry`. */
export function retryOf(
  protocol: ProtocolName,
  situation: Situation,
  { timeout_ms: timeout }: Configuration,
): AdvisedRetry {
  const usualMs = defaultAttemptMs(situation.latencyMs);
  const promptMs = Math.max(timeout, Math.ceil(ROUND_TRIPS_PER_ATTEMPT * roundTripMs(situation)));
  return {
    avoid_ms: Math.ceil(outageMs(timeout, usualMs)),
    ...(PROMPT.includes(protocol) && promptMs < usualMs && { attempt_timeout_ms: promptMs }),
  };
}

/** Why a design may stop serving although at most f nodes are down. */
interface Limit {
  readonly cause: string;
  readonly alternative: string;
  readonly source: string;
}

/** By the name of the recommendation. */
export const availabilityLimits: ReadonlyMap<string, Limit> = new Map<ProtocolName, Limit>([
  [
    'saga',
    {
      cause:
        'a saga waits for its coordinator and for the node of each step, which have no replicas',
      alternative: 'require sequential consistency, which gets transactions over Raft',
      source: 'Garcia-Molina and Salem, SIGMOD 1987, §5',
    },
  ],
  [
    'version-vectors',
    {
      cause: 'a causal session waits for its replica, because another may lack what it has seen',
      alternative: 'require eventual consistency (crdt) or sequential consistency (raft)',
      source: 'Bailis et al., VLDB 2014 (Highly Available Transactions), §4.1',
    },
  ],
]);

export function availabilityReasons(
  protocol: ProtocolName,
  situation: Situation,
  configuration: Configuration,
): Rationale[] {
  if (situation.failures === 0) return [];
  const limit = availabilityLimits.get(protocol);
  if (limit !== undefined) {
    const { cause, alternative, source } = limit;
    const because = `${cause}. To keep serving while nodes are down, ${alternative}`;
    return [{ rule: 'unavailable-while-down', decides: 'alternative', because, source }];
  }
  const usualMs = defaultAttemptMs(situation.latencyMs);
  const retry = retryOf(protocol, situation, configuration);
  const leaves =
    protocol === 'pbft'
      ? 'sends its request to all nodes'
      : `leaves the node and avoids it for ${retry.avoid_ms} ms (retry.avoid_ms)`;
  const recoveryMs = Math.ceil(outageMs(configuration.timeout_ms, usualMs) / 2);
  const because =
    `a client that gets no answer within ${retry.attempt_timeout_ms ?? usualMs} ms ${leaves}. ` +
    `From ${recoveryMs} ms after f nodes crash, clients should get at least half their ` +
    'earlier rate. It takes longer if a client tries several crashed nodes in a row' +
    (PROMPT.includes(protocol) ? '' : ', or if an election is repeated');
  const source = 'DeCandia et al., SOSP 2007 (Dynamo), §4.8.3';
  return [{ rule: 'clients-leave-silent-nodes', decides: 'protocol', because, source }];
}

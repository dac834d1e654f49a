/**
 * What Raft promises with given options. Safety depends only on `reads`. Progress needs the timing
 * of §5.6, and a server that lags must be able to catch up before the deadline of `raft/liveness`.
 */
import { PROBE_US, PROBES } from '../../sim/progress/index.ts';
import type { ClusterFacts, StatedPromises } from '../../sim/scenario/index.ts';
import { sparingMutants } from '../common/entry.ts';
import { resolvedOptions } from './entry-options.ts';
import { followersCatchUp } from './invariants/followers-catch-up.ts';
import { ofHonestServers } from './invariants/index.ts';
import { defaultElectionTimeouts } from './invariants/liveness.ts';
import { boundedProbes } from './invariants/probes.ts';
import { redirectExpires } from './invariants/redirect.ts';
import { raftMutants } from './mutants/index.ts';
import { roundTripMsOf, type RaftOptions } from './options.ts';

/** The longest backlog and the largest snapshot for which progress is promised. */
const BACKLOG_ENTRIES = 1000;
const SNAPSHOT_CHARACTERS = 32_768;

/** A protocol that embeds Raft passes the options and the facts of one group. */
export function raftPromises(
  written: Readonly<Record<string, unknown>>,
  facts: ClusterFacts,
  mutants: readonly string[] = [],
): StatedPromises {
  const options = resolvedOptions(written, facts);
  const roundTripMs = roundTripMsOf(facts.latencyMs, facts.syncMs);
  const progress =
    facts.nodes === 1
      ? options.electionTimeoutMinMs > 2 * facts.syncMs
      : keepsLeader(options, roundTripMs) &&
        resolvesSplitVotes(options, roundTripMs, facts.nodes) &&
        catchesUp(options, roundTripMs);
  const ofOneFollower = sparingMutants([followersCatchUp.id], raftMutants, mutants);
  const kept = [redirectExpires.id, boundedProbes.id, ...ofOneFollower];
  return {
    progress,
    survivesLastingCut: options.preVote && options.checkQuorum,
    ...(facts.byzantine ? { waived: ofHonestServers.map(({ id }) => id) } : { kept }),
    ...(options.reads === 'local' && { consistency: 'nothing' }),
  };
}

/**
 * An election ends, and the next heartbeat arrives, before a timeout, even if messages are slow. If
 * elections may outlast the requests with which a search checks progress, the leader must also
 * survive a lost heartbeat.
 */
function keepsLeader(options: RaftOptions, roundTripMs: number): boolean {
  const { heartbeatMs, electionTimeoutMinMs } = options;
  if (heartbeatMs + 2 * roundTripMs > electionTimeoutMinMs) return false;
  if (deadlineMs(options) * 1000 <= PROBES * PROBE_US) return true;
  return 2 * heartbeatMs + roundTripMs <= electionTimeoutMinMs;
}

/**
 * §5.2: timeouts differ so much that a candidate is usually alone for a round trip. Ten elections
 * in a row then rarely fail. The default range is never narrower.
 */
function resolvesSplitVotes(options: RaftOptions, roundTripMs: number, nodes: number): boolean {
  const spreadMs = options.electionTimeoutMaxMs - options.electionTimeoutMinMs;
  return spreadMs > 0 && spreadMs >= roundTripMs * Math.max(Math.min(nodes, 5), nodes / 4);
}

/** Half of the deadline is left for catching up, at one message for each round trip. */
function catchesUp(options: RaftOptions, roundTripMs: number): boolean {
  const messages = deadlineMs(options) / 2 / roundTripMs;
  if (messages * options.maxEntriesPerAppend < BACKLOG_ENTRIES) return false;
  if (options.snapshotThreshold === 0) return true;
  return messages * options.snapshotChunkSize >= SNAPSHOT_CHARACTERS;
}

function deadlineMs({ electionTimeoutMaxMs }: RaftOptions): number {
  return defaultElectionTimeouts * electionTimeoutMaxMs;
}

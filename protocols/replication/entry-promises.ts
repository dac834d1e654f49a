/** What primary-backup replication promises with given options. design.md compares the modes. */
import type { ClusterFacts, StatedPromises } from '../../sim/scenario/index.ts';
import { backupsAwaited, type ReplicationOptions } from './options.ts';

export function replicationPromises(
  options: ReplicationOptions,
  facts: ClusterFacts,
): StatedPromises {
  const { nodes } = facts;
  const awaitsBackups = backupsAwaited(options, nodes) > 0;
  const mayFallBack = awaitsBackups && options.fallbackMs !== null;
  // A view of one or two nodes has them all, and so has a write that only the primary stored.
  const mayLoseWrites = nodes > 2 && (!awaitsBackups || mayFallBack);
  return {
    ...((mayLoseWrites || options.reads !== 'log') && { consistency: 'nothing' }),
    atRisk: mayLoseWrites ? ['replication/acknowledged-survives'] : [],
    idle:
      nodes === 1
        ? ['replication/same-log', 'replication/counted-is-stored', 'replication/bounded-resends']
        : [],
    kept: ['replication/progress', ...(mayFallBack ? ['replication/resumes-waiting'] : [])],
    progress: keepsPrimary(options, facts) && resolvesSplitVotes(options, facts),
  };
}

/** A new view, or a heartbeat after a lost one, arrives before a backup's timeout. */
function keepsPrimary(options: ReplicationOptions, facts: ClusterFacts): boolean {
  const hopMs = facts.latencyMs + facts.syncMs;
  const neededMs = Math.max(6 * hopMs, 2 * options.heartbeatMs + 3 * hopMs);
  return facts.nodes === 1 || options.failoverMinMs >= neededMs;
}

/** A view may need all nodes but one, so its candidate must often be alone for one hop. */
function resolvesSplitVotes(options: ReplicationOptions, facts: ClusterFacts): boolean {
  const spreadMs = options.failoverMaxMs - options.failoverMinMs;
  return facts.nodes === 1 || spreadMs >= facts.nodes * (facts.latencyMs + facts.syncMs);
}

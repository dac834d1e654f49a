/** Pure functions for quorums, cluster sizes, retries, placement and advice. */
export { defaultRetry, idempotencyKey, retryDelayMs } from '../../protocols/common/index.ts';
export type { RetryConfig } from '../../protocols/common/index.ts';
export { resolveConflictLww } from '../../protocols/conflict-resolution/index.ts';
export type { TimestampedValue } from '../../protocols/conflict-resolution/index.ts';
export { ConsistentHashRing, type RingOptions } from '../../protocols/partitioning/index.ts';
export {
  simulateAsyncReplication,
  simulateSyncReplication,
} from '../../protocols/replication/index.ts';
export type { AsyncReplication, SyncReplication } from '../../protocols/replication/index.ts';
export {
  advise,
  calculateQuorum,
  contextSchema,
  outputOf,
  validateCluster,
  validateCluster as validateClusterConfig,
  type Advice,
  type AdviceOutput,
  type ClusterAnswer,
  type ClusterQuestion,
  type Context,
} from '../advisor/index.ts';

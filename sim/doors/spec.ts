/** The pure functions of the specification: quorums, cluster sizes, retries, placement, advice. */
export {
  defaultRetry,
  idempotencyKey,
  retryDelayMs,
  type RetryConfig,
} from '../../protocols/common/retry.ts';
export {
  resolveConflictLww,
  type TimestampedValue,
} from '../../protocols/conflict-resolution/lww.ts';
export { ConsistentHashRing, type RingOptions } from '../../protocols/partitioning/ring.ts';
export {
  simulateAsyncReplication,
  simulateSyncReplication,
  type AsyncReplication,
  type SyncReplication,
} from '../../protocols/replication/formulas.ts';
export { advise, outputOf, type Advice, type AdviceOutput } from '../advisor/advise.ts';
export {
  calculateQuorum,
  validateCluster,
  validateCluster as validateClusterConfig,
  type ClusterAnswer,
  type ClusterQuestion,
} from '../advisor/cluster.ts';
export { contextSchema, type Context } from '../advisor/context.ts';

/** The invariants that rightly hold in a world where others have no subject. */

/** The initial states can already violate these. */
export const SEE_THE_START: readonly string[] = [
  'partitioning/nothing-lost',
  'partitioning/one-owner',
  'replication/one-primary-an-epoch',
];

/** Nodes do this work by themselves. An entry may be the start of several ids. */
export const NEED_NO_REQUEST: readonly string[] = [
  // A new leader commits an entry of its own.
  'raft/',
  'multi-paxos/',
  // The nodes pay and send markers or messengers on timers.
  'consistent-cut/',
  'two-generals/',
  // Heartbeats are answered, and such a reply shows no progress.
  'chain-replication/bounded-resends',
  'replication/bounded-resends',
  // An idle cluster has recovered once it has a primary or a whole chain.
  'chain-replication/progress',
  'replication/progress',
];

/** The checks of progress that a node meets without hearing from another. */
export const NEED_NO_MESSAGE: readonly string[] = [
  'overload/liveness',
  'two-generals/liveness',
  'unique-ids/always-issues',
  // A coordinator aborts a transaction whose shards are silent, and commits one of its own keys.
  'transactions/progress',
];

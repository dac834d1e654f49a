/** The protocols that the advisor can recommend, with their descriptions and guarantees. */
/** Protocols of one family share their quorum and timeout rules. */
export type Family =
  | 'leader'
  | 'liars'
  | 'quorum'
  | 'primary'
  | 'ring'
  | 'directory'
  | 'shards'
  | 'snapshots'
  | 'saga'
  | 'everywhere';

export interface Recommendable {
  readonly description: string;
  readonly guarantee: string;
  readonly family: Family;
}

export const recommendable = {
  raft: {
    description:
      'a log replicated by an elected leader: an entry is committed once a majority has stored ' +
      'it, and every node applies the log in the same order',
    guarantee:
      'linearizable; Election Safety, Leader Append-Only, Log Matching, Leader Completeness and ' +
      'State Machine Safety hold despite any message loss and crashes',
    family: 'leader',
  },
  pbft: {
    description:
      'three phases (pre-prepare, prepare, commit) among 3f+1 nodes: the primary proposes an ' +
      'order, and 2f+1 nodes confirm it before any node executes the request',
    guarantee: 'linearizable with up to f Byzantine nodes; a client waits for f+1 matching replies',
    family: 'liars',
  },
  'quorum-register': {
    description:
      'leaderless registers (ABD): a write reads the newest version from a majority and stores ' +
      'the next version on a majority; a read writes its result back before it returns',
    guarantee: 'linearizable reads and writes of single keys; no compare-and-swap',
    family: 'quorum',
  },
  'synchronous-replication': {
    description: 'a primary that acknowledges a write once every replica has stored it',
    guarantee: 'linearizable at the primary; no acknowledged write is lost (RPO = 0)',
    family: 'primary',
  },
  'semi-synchronous-replication': {
    description:
      'a primary that orders all writes and acknowledges each once f replicas (at least 1) have ' +
      'stored it',
    guarantee:
      'all replicas apply writes in the same order; an acknowledged write survives f failures; ' +
      'replicas may lag',
    family: 'primary',
  },
  'asynchronous-replication': {
    description: 'a primary that acknowledges a write immediately and replicates it afterwards',
    guarantee:
      'eventual consistency: replicas converge when writes stop; a primary crash may lose ' +
      'acknowledged writes (RPO > 0)',
    family: 'primary',
  },
  'consistent-hashing': {
    description:
      'keys and virtual nodes are hashed onto a ring: a key belongs to the next node on the ' +
      'ring, and is replicated to the following 2f nodes',
    guarantee:
      'adding or removing a node moves only about k/n of the keys (k keys, n nodes); the ' +
      'replicas of a key converge eventually',
    family: 'ring',
  },
  'replicated-directory': {
    description:
      'one consensus group stores the routing table, and a group of 2f+1 nodes stores each key ' +
      'range; routes carry an epoch, and owners reject requests with an older epoch',
    guarantee: 'a key has exactly one owner per epoch; operations on a key are linearizable',
    family: 'directory',
  },
  'two-phase-commit': {
    description:
      'two-phase locking within each shard and two-phase commit across shards; each shard is a ' +
      'consensus group of 2f+1 nodes, which also replicates the votes and the decision',
    guarantee: 'atomic and strictly serializable: transactions appear to run one at a time',
    family: 'shards',
  },
  'snapshot-isolation': {
    description:
      'each transaction reads from one snapshot; if two write the same key, the first to commit ' +
      'wins; a timestamp oracle orders them (Percolator)',
    guarantee: 'snapshot isolation: no lost updates and no read skew; write skew is possible',
    family: 'snapshots',
  },
  saga: {
    description:
      'a sequence of local transactions, each with a compensating transaction that runs if a ' +
      'later step fails',
    guarantee:
      'either all steps take effect or the completed ones are compensated; intermediate states ' +
      'are visible',
    family: 'saga',
  },
  'version-vectors': {
    description:
      'every write carries a dotted version vector; concurrent versions are kept as siblings, ' +
      'which a client merges; each client sticks to one replica',
    guarantee:
      'causal consistency: a client never reads older data than it has seen, or an update ' +
      'without its causes; no concurrent write is lost',
    family: 'everywhere',
  },
  crdt: {
    description:
      'replicated data types whose merge is commutative, associative and idempotent: every ' +
      'replica accepts updates, and states or deltas spread by gossip',
    guarantee:
      'strong eventual consistency: replicas that have received the same updates have the same ' +
      'state',
    family: 'everywhere',
  },
} as const satisfies Readonly<Record<string, Recommendable>>;

export type ProtocolName = keyof typeof recommendable;

export function familyOf(protocol: ProtocolName): Family {
  return recommendable[protocol].family;
}

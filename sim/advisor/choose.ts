/** Chooses the protocol. The first rule that applies wins. */
import { groupCount, replicasPerKey } from './groups.ts';
import type { ProtocolName } from './protocols.ts';
import type { Rationale } from './reason.ts';
import type { Situation } from './situation.ts';

interface ChoiceRule {
  readonly rule: string;
  readonly source: string;
  readonly protocol: ProtocolName;
  applies(situation: Situation): boolean;
  because(situation: Situation): string;
  /** An alternative, and when it is the better choice. */
  readonly instead?: { readonly rule: string; readonly because: string; readonly source: string };
}

const isStrong = ({ consistency }: Situation) =>
  consistency === 'linearizable' || consistency === 'sequential';

const rules: readonly ChoiceRule[] = [
  {
    rule: 'liars-need-agreement',
    source: 'Castro and Liskov, OSDI 1999, §3',
    protocol: 'pbft',
    applies: ({ byzantine }) => byzantine,
    because: ({ problem }) =>
      'nodes may be Byzantine, so no single node can be trusted; a quorum must agree ' +
      `on ${whatIsAgreed[problem]}`,
  },
  {
    rule: 'crashes-need-a-majority',
    source: 'Ongaro and Ousterhout, USENIX ATC 2014',
    protocol: 'raft',
    applies: ({ problem }) => problem === 'consensus',
    because: () =>
      'nodes may crash but are not Byzantine, so a majority with durable storage is enough; one ' +
      'leader orders all operations',
    instead: {
      rule: 'multi-paxos-instead',
      because:
        'Multi-Paxos gives the same guarantees. It lets any node become leader, even one with ' +
        'an incomplete log, but a new leader must first fetch the missing entries',
      source: 'Howard and Mortier, PaPoC 2020',
    },
  },
  {
    rule: 'majorities-outlive-failures',
    source: 'Attiya, Bar-Noy and Dolev, JACM 1995',
    protocol: 'quorum-register',
    applies: ({ problem, consistency, failures }) =>
      problem === 'replication' && consistency === 'linearizable' && failures > 0,
    because: ({ failures }) =>
      `writes must continue with up to ${failures} of the nodes down, so they cannot wait for ` +
      'all replicas; majorities are enough because any two intersect',
    instead: {
      rule: 'compare-and-swap-needs-consensus',
      because:
        'if clients need compare-and-swap, registers are not enough; use a replicated log (raft)',
      source: 'Herlihy, TOPLAS 1991',
    },
  },
  {
    rule: 'all-replicas-have-it',
    source: 'Alsberg and Day, ICSE 1976',
    protocol: 'synchronous-replication',
    applies: ({ problem, consistency }) =>
      problem === 'replication' && consistency === 'linearizable',
    because: () =>
      'no failure must be tolerated, so a write can wait for every replica. A failover then ' +
      'loses nothing, but every write is as slow as the slowest replica',
    instead: {
      rule: 'chain-instead',
      because: 'chain replication gives the same guarantees with less load on the primary',
      source: 'van Renesse and Schneider, OSDI 2004',
    },
  },
  {
    rule: 'one-order-and-a-copy',
    source: 'MySQL manual, Semisynchronous Replication',
    protocol: 'semi-synchronous-replication',
    applies: ({ problem, consistency }) => problem === 'replication' && consistency !== 'eventual',
    because: ({ consistency }) =>
      `${consistency} consistency needs one order of writes, which the primary provides, and ` +
      'acknowledged writes must survive; replicas may lag',
  },
  {
    rule: 'eventual-need-not-wait',
    source: 'Vogels, ACM Queue 2008',
    protocol: 'asynchronous-replication',
    applies: ({ problem }) => problem === 'replication',
    because: () => 'eventual consistency lets replicas lag, so writes need not wait for them',
    instead: {
      rule: 'semi-synchronous-for-durability',
      because: 'if acknowledged writes must never be lost, wait for one replica (semi-synchronous)',
      source: 'MySQL manual, Semisynchronous Replication',
    },
  },
  {
    rule: 'nothing-to-partition',
    source: 'Schneider, ACM Computing Surveys 1990',
    protocol: 'raft',
    applies: (situation) =>
      situation.problem === 'partitioning' &&
      situation.consistency !== 'eventual' &&
      situation.nodes <= replicasPerKey(situation),
    because: (situation) =>
      `${everyKey(situation)}, so there is nothing to partition and one log can order ` +
      `everything; partitioning needs at least ${replicasPerKey(situation) + 1} nodes`,
  },
  {
    rule: 'one-owner-per-epoch',
    source: 'Chang et al., OSDI 2006 (Bigtable), §5; Corbett et al., OSDI 2012 (Spanner), §2',
    protocol: 'replicated-directory',
    applies: ({ problem, consistency }) => problem === 'partitioning' && consistency !== 'eventual',
    because: ({ consistency }) =>
      `${consistency} consistency forbids a client to read older data than it has already seen, ` +
      'so each key needs one owner at a time. A directory records the owners, and is replicated ' +
      'so that it is not a single point of failure',
    instead: {
      rule: 'ranges-for-scans',
      because: 'if clients scan keys in order, assign key ranges and split the hot ones',
      source: 'Chang et al., OSDI 2006 (Bigtable)',
    },
  },
  {
    rule: 'owners-by-arithmetic',
    source: 'Karger et al., STOC 1997; DeCandia et al., SOSP 2007 (Dynamo), §4.2',
    protocol: 'consistent-hashing',
    applies: ({ problem }) => problem === 'partitioning',
    because: () =>
      'eventual consistency allows a key to have two owners for a short time. Every node can ' +
      'therefore compute the owner without a directory, and a membership change moves few keys',
    instead: {
      rule: 'ranges-for-scans',
      because:
        'if clients scan keys in order, use range partitioning, because hashing scatters ' +
        'adjacent keys',
      source: 'Chang et al., OSDI 2006 (Bigtable)',
    },
  },
  {
    rule: 'one-group-has-one-order',
    source: 'Schneider, ACM Computing Surveys 1990; Gray 1978',
    protocol: 'raft',
    applies: (situation) =>
      situation.problem === 'transaction' &&
      situation.consistency !== 'eventual' &&
      groupCount(situation) < 2,
    because: (situation) =>
      `${everyKey(situation)}, so one log can order all transactions; two-phase commit is only ` +
      `useful with two or more groups, which need ${2 * replicasPerKey(situation)} nodes`,
  },
  {
    rule: 'snapshots-need-no-read-locks',
    source: 'Peng and Dabek, OSDI 2010 (Percolator); Berenson et al., SIGMOD 1995',
    protocol: 'snapshot-isolation',
    applies: ({ problem, consistency, failures }) =>
      problem === 'transaction' && consistency === 'causal' && failures === 0,
    because: () =>
      'a snapshot includes the causes of every write in it, and reads take no locks; the ' +
      'application must tolerate write skew',
  },
  {
    rule: 'all-or-nothing-in-one-order',
    source: 'Corbett et al., OSDI 2012 (Spanner), §4; Gray 1978',
    protocol: 'two-phase-commit',
    applies: ({ problem, consistency }) => problem === 'transaction' && consistency !== 'eventual',
    because: ({ consistency }) =>
      `${consistency} transactions across groups need an atomic commit and one order. The votes ` +
      'and the decision are replicated, so a coordinator crash does not block the participants',
    instead: {
      rule: 'snapshots-if-nothing-fails',
      because:
        'snapshot isolation does not block readers and is enough for causal consistency, but ' +
        'one node issues all timestamps; while it is down, no transaction begins or commits',
      source: 'Peng and Dabek, OSDI 2010 (Percolator), §2.3',
    },
  },
  {
    rule: 'compensate-what-cannot-wait',
    source: 'Garcia-Molina and Salem, SIGMOD 1987',
    protocol: 'saga',
    applies: ({ problem }) => problem === 'transaction',
    because: () =>
      'intermediate states may be visible, so no locks are held across nodes; if a step fails, ' +
      'the earlier steps are compensated',
  },
  {
    rule: 'one-order-has-no-conflicts',
    source: 'Schneider, ACM Computing Surveys 1990',
    protocol: 'raft',
    applies: isStrong,
    because: ({ consistency }) =>
      `${consistency} consistency requires one order of all writes; once the nodes agree on it, ` +
      'there are no conflicts to resolve',
  },
  {
    rule: 'keep-what-is-concurrent',
    source: 'Preguiça et al., PODC 2012 (dotted version vectors)',
    protocol: 'version-vectors',
    applies: ({ consistency }) => consistency === 'causal',
    because: () =>
      'a write must replace exactly the versions that its writer had seen, which timestamps ' +
      'cannot express',
  },
  {
    rule: 'merge-instead-of-choosing',
    source: 'Shapiro et al., SSS 2011',
    protocol: 'crdt',
    applies: () => true,
    because: () => 'concurrent updates are merged, so none is lost and clock skew does not matter',
    instead: {
      rule: 'last-writer-wins-instead',
      because: 'last-writer-wins is enough if lost updates are acceptable and clock skew is small',
      source: 'Thomas, TODS 1979',
    },
  },
];

/** Explains why the cluster is a single replication group. */
function everyKey(situation: Situation): string {
  const { nodes, failures } = situation;
  if (nodes === 1) return 'the only node stores every key';
  if (nodes > replicasPerKey(situation)) return `all ${nodes} nodes can store every key`;
  return `with f = ${failures}, each of the ${nodes} nodes stores every key`;
}

const whatIsAgreed: Readonly<Record<Situation['problem'], string>> = {
  consensus: 'the order of operations',
  replication: 'every write',
  partitioning: 'the owner of each key',
  transaction: 'every commit',
  conflict_resolution: 'the order of writes, which leaves no conflicts',
};

/** Returns the protocol for a situation, with the rule that chose it and any alternative. */
export function choose(situation: Situation): {
  readonly protocol: ProtocolName;
  readonly reasons: readonly Rationale[];
} {
  const rule = rules.find((candidate) => candidate.applies(situation)) as ChoiceRule;
  const because = rule.because(situation);
  const reasons: Rationale[] = [
    { rule: rule.rule, decides: 'protocol', because, source: rule.source },
  ];
  if (rule.instead !== undefined) reasons.push({ ...rule.instead, decides: 'alternative' });
  return { protocol: rule.protocol, reasons };
}

/** The part of the program of release 69c25a8 that makes each protocol from its rules. */
import * as twoPhaseCommit from 'schism/protocols/two-phase-commit';
import * as threePhaseCommit from 'schism/protocols/three-phase-commit';
import * as commitOverRaft from 'schism/protocols/commit-over-raft';
import * as percolator from 'schism/protocols/percolator';
import * as saga from 'schism/protocols/saga';
import * as rangePartitioning from 'schism/protocols/range-partitioning';
import * as consistentHashing from 'schism/protocols/consistent-hashing';
import * as broadcast from 'schism/protocols/broadcast';
import * as chainReplication from 'schism/protocols/chain-replication';
import * as conflictResolution from 'schism/protocols/conflict-resolution';
import * as consistentCut from 'schism/protocols/consistent-cut';
import * as multiPaxos from 'schism/protocols/multi-paxos';
import * as overload from 'schism/protocols/overload';
import * as pbft from 'schism/protocols/pbft';
import * as quorumRegister from 'schism/protocols/quorum-register';
import * as raft from 'schism/protocols/raft';
import * as replication from 'schism/protocols/replication';
import * as twoGenerals from 'schism/protocols/two-generals';
import * as uniqueIds from 'schism/protocols/unique-ids';

const changed: raft.RaftRules = { ...raft.paperRules, isUpToDate: () => true, quorum: () => 1 };

export const protocols: readonly { readonly name: string; readonly paper: string }[] = [
  raft.raft(changed),
  twoPhaseCommit.twoPhaseCommit(twoPhaseCommit.paperRules satisfies twoPhaseCommit.CommitRules),
  threePhaseCommit.threePhaseCommit(
    threePhaseCommit.paperRules satisfies threePhaseCommit.CommitRules,
  ),
  commitOverRaft.commitOverRaft(commitOverRaft.paperRules satisfies commitOverRaft.ReplicatedRules),
  percolator.percolator(percolator.paperRules satisfies percolator.PercolatorRules),
  saga.saga(saga.paperRules satisfies saga.SagaRules),
  rangePartitioning.rangePartitioning(
    rangePartitioning.paperRules satisfies rangePartitioning.RangeRules,
  ),
  consistentHashing.consistentHashing(
    consistentHashing.paperRules satisfies consistentHashing.StoreRules,
  ),
  broadcast.broadcast(broadcast.paperRules satisfies broadcast.BroadcastRules),
  chainReplication.chainReplication(
    chainReplication.paperRules satisfies chainReplication.ChainRules,
  ),
  conflictResolution.conflictResolution(
    conflictResolution.paperRules satisfies conflictResolution.ConflictRules,
  ),
  consistentCut.consistentCut(consistentCut.paperRules satisfies consistentCut.CutRules),
  multiPaxos.multiPaxos(multiPaxos.paperRules satisfies multiPaxos.MultiPaxosRules),
  overload.overload(overload.paperRules satisfies overload.OverloadRules),
  pbft.pbft(pbft.paperRules satisfies pbft.PbftRules),
  quorumRegister.quorumRegister(quorumRegister.paperRules satisfies quorumRegister.RegisterRules),
  raft.raft(raft.paperRules satisfies raft.RaftRules),
  replication.replication(replication.paperRules satisfies replication.ReplicationRules),
  twoGenerals.twoGenerals(twoGenerals.paperRules satisfies twoGenerals.GeneralsRules),
  uniqueIds.uniqueIds(uniqueIds.paperRules satisfies uniqueIds.IdRules),
];

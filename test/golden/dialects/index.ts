/** The protocols that have conversations, each with its folder, adapter and invariants. */
import { safety } from '../../../protocols/multi-paxos/invariants/index.ts';
import { pbftInvariants } from '../../../protocols/pbft/invariants/index.ts';
import { fifoOrder } from '../../../protocols/broadcast/invariants/order.ts';
import { total } from '../../../protocols/consistent-cut/invariants/snapshots.ts';
import { agreement } from '../../../protocols/two-generals/invariants.ts';
import { uniqueness } from '../../../protocols/unique-ids/invariants.ts';
import { chainInvariants } from '../../../protocols/chain-replication/invariants/index.ts';
import { conflictInvariants } from '../../../protocols/conflict-resolution/invariants/index.ts';
import { registerInvariants } from '../../../protocols/quorum-register/invariants/index.ts';
import { figure3, internal } from '../../../protocols/raft/invariants/index.ts';
import { onePrimary } from '../../../protocols/replication/invariants/one-primary.ts';
import { sameLog } from '../../../protocols/replication/invariants/same-log.ts';
import { multiPaxosDialect } from './multi-paxos.ts';
import { transactionSuites } from './transactions.ts';
import { pbftDialect } from './pbft.ts';
import { chainDialect } from './chain-replication.ts';
import { conflictDialect } from './conflict-resolution.ts';
import * as plain from './plain.ts';
import { raftDialect } from './raft.ts';
import { replicationDialect } from './replication.ts';
import type { Suite } from './suite.ts';

export const suites: readonly Suite[] = [
  {
    name: 'Multi-Paxos',
    folder: 'multi-paxos',
    dialect: multiPaxosDialect,
    invariants: safety,
  },
  ...transactionSuites,
  { name: 'Raft', folder: 'raft', dialect: raftDialect, invariants: [...figure3, ...internal] },
  { name: 'PBFT', folder: 'pbft', dialect: pbftDialect, invariants: pbftInvariants },
  {
    name: 'Primary–backup replication',
    folder: 'replication',
    dialect: replicationDialect,
    // Only the invariants of all modes, because some conversations show a mode losing writes.
    invariants: [onePrimary, sameLog],
  },
  {
    name: 'Chain replication',
    folder: 'chain-replication',
    dialect: chainDialect,
    invariants: chainInvariants,
  },
  {
    name: 'The replicated register',
    folder: 'quorum-register',
    dialect: plain.registerDialect,
    invariants: registerInvariants,
  },
  {
    name: 'Conflict resolution',
    folder: 'conflict-resolution',
    dialect: conflictDialect,
    invariants: conflictInvariants,
  },
  {
    name: 'Broadcast',
    folder: 'broadcast',
    dialect: plain.broadcastDialect,
    invariants: [fifoOrder],
  },
  {
    name: 'Consistent cuts',
    folder: 'consistent-cut',
    dialect: plain.cutDialect,
    invariants: [total],
  },
  {
    name: 'The two generals',
    folder: 'two-generals',
    dialect: plain.generalsDialect,
    invariants: [agreement],
  },
  { name: 'Overload', folder: 'overload', dialect: plain.overloadDialect, invariants: [] },
  {
    name: 'Unique ids',
    folder: 'unique-ids',
    dialect: plain.idDialect,
    invariants: [uniqueness],
  },
];

/** Every entry.ts below this folder. Written by `npm run generate`; do not edit. */
import * as _broadcast from './broadcast/entry.ts';
import * as _chain_replication from './chain-replication/entry.ts';
import * as _conflict_resolution from './conflict-resolution/entry.ts';
import * as _consistent_cut from './consistent-cut/entry.ts';
import * as _multi_paxos from './multi-paxos/entry.ts';
import * as _overload from './overload/entry.ts';
import * as _partitioning_ranges from './partitioning/ranges/entry.ts';
import * as _partitioning_replicated from './partitioning/replicated/entry.ts';
import * as _partitioning_ring_store from './partitioning/ring-store/entry.ts';
import * as _pbft from './pbft/entry.ts';
import * as _quorum_register from './quorum-register/entry.ts';
import * as _raft from './raft/entry.ts';
import * as _replication from './replication/entry.ts';
import * as _transactions_commit from './transactions/commit/entry.ts';
import * as _transactions_percolator from './transactions/percolator/entry.ts';
import * as _transactions_replicated from './transactions/replicated/entry.ts';
import * as _transactions_saga from './transactions/saga/entry.ts';
import * as _two_generals from './two-generals/entry.ts';
import * as _unique_ids from './unique-ids/entry.ts';

export const entryModules = [
  _broadcast,
  _chain_replication,
  _conflict_resolution,
  _consistent_cut,
  _multi_paxos,
  _overload,
  _partitioning_ranges,
  _partitioning_replicated,
  _partitioning_ring_store,
  _pbft,
  _quorum_register,
  _raft,
  _replication,
  _transactions_commit,
  _transactions_percolator,
  _transactions_replicated,
  _transactions_saga,
  _two_generals,
  _unique_ids,
];

/** Every panel.ts below this folder. Written by `npm run generate`; do not edit. */
import * as _broadcast from './broadcast/panel.ts';
import * as _chain_replication from './chain-replication/panel.ts';
import * as _conflict_resolution from './conflict-resolution/panel.ts';
import * as _consistent_cut from './consistent-cut/panel.ts';
import * as _multi_paxos from './multi-paxos/panel.ts';
import * as _pbft from './pbft/panel.ts';
import * as _quorum_register from './quorum-register/panel.ts';
import * as _raft from './raft/panel.ts';
import * as _transactions_commit from './transactions/commit/panel.ts';
import * as _transactions_percolator from './transactions/percolator/panel.ts';
import * as _transactions_saga from './transactions/saga/panel.ts';
import * as _two_generals from './two-generals/panel.ts';
import * as _unique_ids from './unique-ids/panel.ts';

export const panelModules = [
  _broadcast,
  _chain_replication,
  _conflict_resolution,
  _consistent_cut,
  _multi_paxos,
  _pbft,
  _quorum_register,
  _raft,
  _transactions_commit,
  _transactions_percolator,
  _transactions_saga,
  _two_generals,
  _unique_ids,
];

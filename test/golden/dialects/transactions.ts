/** The transaction and partitioning protocols that have conversations. */
import { rangeInvariants } from '../../../protocols/partitioning/ranges/invariants/index.ts';
import { consistentHashingEntry } from '../../../protocols/partitioning/ring-store/entry.ts';
import {
  threePhaseInvariants,
  twoPhaseInvariants,
} from '../../../protocols/transactions/invariants/index.ts';
import { oneFate } from '../../../protocols/transactions/invariants/one-fate.ts';
import { percolatorInvariants } from '../../../protocols/transactions/percolator/invariants.ts';
import { votesLast } from '../../../protocols/transactions/invariants/votes-last.ts';
import { sagaInvariants } from '../../../protocols/transactions/saga/invariants/index.ts';
import { threePhaseDialect, twoPhaseDialect } from './commit.ts';
import { replicatedDialect } from './commit-over-raft.ts';
import type { Suite } from './suite.ts';
import { percolatorDialect } from './percolator.ts';
import { rangesDialect } from './ranges.ts';
import { ringDialect } from './ring.ts';
import { sagaDialect } from './saga.ts';

export const transactionSuites: readonly Suite[] = [
  {
    name: 'Two-phase commit',
    folder: 'two-phase-commit',
    dialect: twoPhaseDialect,
    invariants: twoPhaseInvariants,
  },
  {
    name: 'Three-phase commit',
    folder: 'three-phase-commit',
    dialect: threePhaseDialect,
    invariants: threePhaseInvariants,
  },
  {
    name: 'Two-phase commit over Raft groups',
    folder: 'commit-over-raft',
    dialect: replicatedDialect,
    invariants: [oneFate, votesLast],
  },
  {
    name: 'Percolator',
    folder: 'percolator',
    dialect: percolatorDialect,
    invariants: percolatorInvariants,
  },
  { name: 'Sagas', folder: 'saga', dialect: sagaDialect, invariants: sagaInvariants },
  {
    name: 'Ranges and their directory',
    folder: 'range-partitioning',
    dialect: rangesDialect,
    invariants: rangeInvariants,
  },
  {
    name: 'A store on a ring',
    folder: 'consistent-hashing',
    dialect: ringDialect,
    invariants: consistentHashingEntry.invariants,
  },
];

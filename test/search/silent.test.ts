/** No false alarm: clean Raft survives every strategy. */
import { expect } from 'vitest';
import { strategies, explore, only } from '../../sim/search/index.ts';
import { amount } from '../helpers/amount.ts';
import { raftSearch, type RaftSearch } from '../helpers/raft-search.ts';
import { slow } from '../helpers/slow.ts';

const EVENTS = amount(100_000, 2_000_000);
const RUNS = amount(4, 64);

/** Worlds that exercise every part of the protocol. */
const worlds: readonly RaftSearch[] = [
  { nodes: 3 },
  { nodes: 5, diskSyncUs: 500, options: { snapshotThreshold: 1, snapshotChunkSize: 60 } },
  { nodes: 4, clients: 2, options: { preVote: true, checkQuorum: true, maxEntriesPerAppend: 64 } },
];

slow.each(strategies.map((strategy) => [strategy.name, strategy] as const))(
  `%s finds nothing wrong with clean Raft in its share of ${EVENTS} events`,
  (_name, strategy) => {
    let events = 0;
    // A budget of events ends only with a batch of runs, which is many times the share.
    for (let round = 0; events < EVENTS / strategies.length; round++) {
      for (const world of worlds) {
        const search = raftSearch({ ...world, seed: `silent ${round}`, portfolio: only(strategy) });
        const result = explore(search, { runs: RUNS });
        expect(result.found).toBeNull();
        expect(result.events).toBeGreaterThan(0);
        events += result.events;
      }
    }
  },
  60_000,
);

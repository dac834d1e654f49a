/** Searches of Raft for tests and benchmarks, in small worlds in which bugs show quickly. */
import { raftInvariants } from '../../protocols/raft/invariants/index.ts';
import { raftMutants, type RaftMutant } from '../../protocols/raft/mutants/index.ts';
import type { RaftOptions } from '../../protocols/raft/options.ts';
import type { Invariant } from '../../sim/engine/index.ts';
import { defaultPortfolio, defaultScope } from '../../sim/search/index.ts';
import type { MakeWorld, Portfolio, Scope, Search } from '../../sim/search/index.ts';
import { raftWorld } from './worlds/raft.ts';

/** Snapshot bugs need a longer log and duplicated old messages. */
const deep: Partial<Scope> = { duplicates: 8, operations: 6 };

export interface RaftSearch {
  readonly seed?: string;
  readonly nodes?: number;
  readonly clients?: number;
  readonly mutant?: string;
  readonly scope?: Partial<Scope>;
  readonly portfolio?: Portfolio;
  readonly options?: Partial<RaftOptions>;
  readonly invariants?: readonly Invariant[];
  readonly diskSyncUs?: number;
}

/** The mutant's `needs` determine the world. */
export function raftSearch(wanted: RaftSearch = {}): Search {
  const mutant = raftMutants.find(({ id }) => id === wanted.mutant);
  const { nodes = mutant === undefined ? 3 : nodesFor(mutant), clients = 0 } = wanted;
  const needs = mutant?.needs ?? [];
  const options: Partial<RaftOptions> = {
    maxEntriesPerAppend: 1,
    snapshotThreshold: needs.includes('snapshot') ? 2 : 0,
    // Use small chunks only for bugs about chunks, because each costs a round trip.
    snapshotChunkSize: needs.includes('pieces') ? 60 : 4096,
    ...mutant?.options,
    ...wanted.options,
  };
  const makeWorld: MakeWorld = (seed, strategy) =>
    raftWorld({
      seed,
      strategy,
      nodes,
      clients,
      mutants: mutant === undefined ? [] : [mutant.id],
      options,
      invariants: wanted.invariants ?? raftInvariants,
      diskSyncUs: wanted.diskSyncUs ?? (needs.includes('disk') ? 500 : 0),
      careful: false,
    });
  return {
    makeWorld,
    scope: { ...defaultScope, ...(needs.includes('snapshot') ? deep : {}), ...wanted.scope },
    portfolio: wanted.portfolio ?? defaultPortfolio,
    seed: wanted.seed ?? '1',
  };
}

/** Three nodes, or five if the bug needs more than three. */
function nodesFor({ minNodes }: RaftMutant): number {
  return minNodes <= 3 ? 3 : 5;
}

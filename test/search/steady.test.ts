/** Bugs that need finished work before their fault, or a fault between a write and its news. */
import { assert, expect, test } from 'vitest';
import type { Prepare } from '../../protocols/transactions/commit/messages.ts';
import { workspaceOf, type CommitState } from '../../protocols/transactions/commit/state.ts';
import type { MultiPaxosState } from '../../protocols/multi-paxos/state.ts';
import { World, type AnyMessage, type AnyProtocol } from '../../sim/engine/index.ts';
import { recorderOf } from '../../sim/history/index.ts';
import { searchOf } from '../../sim/pipeline/index.ts';
import { subject } from '../../sim/run/index.ts';
import { crashes, explore, only, worldOf } from '../../sim/search/index.ts';
import type { Search, SearchStrategy } from '../../sim/search/index.ts';
import { phases, phasesLiveness, steady, steadyLiveness } from '../../sim/search/phases/index.ts';
import { followSteps } from '../../sim/trace/index.ts';
import { amount } from '../helpers/amount.ts';

function searchIn(protocol: string, arm?: SearchStrategy, more: object = {}): Search {
  const operations = protocol.includes('commit') ? 'list-append' : 'register';
  const workload = { clients: 3, operations } as const;
  const scenario = subject({ protocol, cluster_config: { nodes: 3 }, workload, ...more });
  return searchOf(scenario, { seed: '1', ...(arm && { portfolio: only(arm) }) });
}

/** Plants a bug: `change` runs before the handler, and returns what the handler gets, or null. */
function withBug(
  search: Search,
  type: string,
  change: (state: never, message: never, from: string) => AnyMessage | null,
): Search {
  return {
    ...search,
    makeWorld(seed, strategy) {
      const { config, protocol } = search.makeWorld(seed, strategy);
      const handler: AnyProtocol['onMessage'][string] = (state, from, message, effects) => {
        const changed = change(state as never, message as never, from);
        if (changed !== null) protocol.onMessage[type]?.(state, from, changed, effects);
      };
      const onMessage = { ...protocol.onMessage, [type]: handler };
      return new World({ ...config, protocol: { ...protocol, onMessage } }, strategy);
    },
  };
}

/** The kinds of faults in the first failing run, which must fail again in a fresh world. */
function faultsOfFailure(search: Search, runs: number): string[] {
  const { found } = explore(search, { runs });
  assert(found);
  const world = worldOf(search, found);
  followSteps(world, found.steps);
  expect((world.violation ?? world.finish())?.invariant).toBe(found.violation.invariant);
  return found.steps.flatMap(({ fault }) => fault?.kind ?? []);
}

function countSuccesses(world: World, tally: Record<string, number>): void {
  tally['ok'] = (tally['ok'] ?? 0) + (recorderOf(world)?.outcomes().ok ?? 0);
}

test('steady finishes far more transactions over Raft than phases', () => {
  const finished = (arm: SearchStrategy) => {
    const search = { ...searchIn('commit-over-raft', arm), count: countSuccesses };
    return explore(search, { runs: 20 }).tally?.['ok'] ?? 0;
  };
  expect(finished(steady)).toBeGreaterThan(2 * finished(phases));
});

test('an old message after a restart hides from a shard what it has lost', () => {
  const search = withBug(
    searchIn('two-phase-commit', steady),
    'Prepare',
    (state: CommitState, message: Prepare) => ({
      ...message,
      epoch: workspaceOf(state, message.id)?.epoch ?? null,
    }),
  );
  expect(faultsOfFailure(search, 500)).toEqual(expect.arrayContaining(['repeat', 'restart']));
});

test('a promise that arrives twice elects a leader that misses the latest decision', () => {
  const search = withBug(
    searchIn('multi-paxos', steady, { cluster_config: { nodes: 5 } }),
    'Promised',
    (state: MultiPaxosState, message: AnyMessage, from) => {
      // The sender's earlier promise counts for another node, so it is counted again.
      const other = state.nodes.find((node) => !state.promises.includes(node)) ?? from;
      state.promises = state.promises.map((node) => (node === from ? other : node));
      return message;
    },
  );
  expect(faultsOfFailure(search, 500)).toContain('repeat');
});

test('steady-liveness elects a leader that is behind a snapshot', () => {
  const correct = searchIn('multi-paxos', steadyLiveness, { options: { snapshot_threshold: 3 } });
  const search = withBug(correct, 'InstallSnapshot', () => null);
  expect(explore(search, { runs: 500 }).found?.violation.invariant).toMatch(/liveness/);
  expect(explore(correct, { runs: amount(40, 5000) }).found).toBeNull();
});

test('a Byzantine replica forges view changes that start at a checkpoint', () => {
  const more = { cluster_config: { nodes: 4 }, network_assumptions: { byzantine: ['n2'] } };
  let forged = 0;
  const search = withBug(
    searchIn('pbft', steady, more),
    'ViewChange',
    (_, message: AnyMessage & { proof: { replica: string }[] }) => {
      if (new Set(message.proof.map(({ replica }) => replica)).size < message.proof.length)
        forged++;
      return message;
    },
  );
  expect(explore(search, { runs: 60 }).found).toBeNull();
  expect(forged).toBeGreaterThan(0);
});

test('crashes kills a coordinator whose decision is written and not announced', () => {
  const correct = searchIn('three-phase-commit', crashes);
  expect(
    faultsOfFailure(
      withBug(correct, 'PreCommit', () => null),
      300,
    ),
  ).toContain('kill');
  expect(explore(correct, { runs: amount(60, 5000) }).found).toBeNull();
});

test('a search waits for the copies of a ring, and requests every change of a range', () => {
  const { arms } = searchIn('consistent-hashing').portfolio;
  expect(arms.map(({ arm }) => arm)).toContain(phasesLiveness);
  const types = searchIn('range-partitioning').scope.requests.map(({ type }) => type);
  expect(new Set(types)).toEqual(new Set(['move-range', 'split-range', 'merge-range']));
});

/** Promises that a restart or a change of leader breaks, and the invariants that see it. */
import { expect, test } from 'vitest';
import { World } from '../../sim/engine/index.ts';
import type { AnyProtocol, Invariant, Monitor, WorldView } from '../../sim/engine/index.ts';
import { searchOf } from '../../sim/pipeline/index.ts';
import { subject } from '../../sim/load/run/index.ts';
import { explore, only, worldOf } from '../../sim/search/index.ts';
import type { Search, SearchStrategy } from '../../sim/search/index.ts';
import { StaleLeader } from '../../sim/search/strategies/stale-leader.ts';
import { takeover } from '../../sim/search/strategies/takeover.ts';
import { followSteps } from '../../sim/trace/index.ts';
import { amount } from '../helpers/amount.ts';
import { finds } from '../helpers/finds.ts';
import { phasesWith } from '../helpers/phases-variant.ts';
import { slow } from '../helpers/slow.ts';

function searchIn(protocol: string, strategy: SearchStrategy, more: object = {}): Search {
  const nodes = protocol === 'pbft' ? 4 : 3;
  const workload = { clients: 3, operations: 'register' } as const;
  const scenario = subject({ protocol, cluster_config: { nodes }, workload, ...more });
  return searchOf(scenario, { seed: '1', portfolio: only(strategy) });
}

/** The violation that the steps of the first failing run lead to in a fresh world. */
function replayed(search: Search, meanRuns: number) {
  const found = finds(search, { meanRuns });
  const world = worldOf(search, found);
  followSteps(world, found.steps);
  return world.violation ?? world.finish();
}

test.each([
  ['lease-not-reset-on-restart', 'lease'],
  ['read-index-dup-context', 'read-index'],
])('takeover finds the stale read of %s', (mutant, reads) => {
  const search = searchIn('raft', takeover, { mutants: [mutant], options: { reads } });
  expect(replayed(search, 50)?.invariant).toBe('history/linearizable');
});

test.each([
  ['raft', 'lease'],
  ['raft', 'read-index'],
  ['multi-paxos', 'lease'],
])('takeover gives correct %s with %s two leaders, and no stale read', (protocol, reads) => {
  // With leases, half of the runs follow no plan.
  const runs = amount(60, 5000) * (reads === 'lease' ? 2 : 1);
  const search = searchIn(protocol, takeover, { options: { reads } });
  // The old leader has stepped down by the end of a run, where a probe would look.
  const planned = new Set<WorldView>();
  const withTwoLeaders = new Set<WorldView>();
  const makeWorld: Search['makeWorld'] = (seed, strategy) => {
    const { config } = search.makeWorld(seed, strategy);
    const monitor: Monitor = {
      afterEvent(world) {
        if ((world as World).draws.strategy instanceof StaleLeader) return null;
        planned.add(world);
        const leaders = world.nodes.filter(
          ({ state }) => state !== null && config.protocol.observe(state).leads,
        );
        if (leaders.length > 1) withTwoLeaders.add(world);
        return null;
      },
      fork: () => monitor,
    };
    const counting: Invariant = {
      id: 'count',
      title: 'Counts leaders',
      source: 'this test',
      create: () => monitor,
    };
    return new World({ ...config, invariants: [...config.invariants, counting] }, strategy);
  };
  expect(explore({ ...search, makeWorld }, { runs }).found).toBeNull();
  expect(planned.size).toBeGreaterThan(runs / 3);
  expect(withTwoLeaders.size).toBeGreaterThan(planned.size / 2);
});

test('no progress is demanded of a lone server that the search has kept from acting', () => {
  const search = searchIn('raft', takeover, { cluster_config: { nodes: 1 } });
  expect(explore(search, { runs: 10 }).found).toBeNull();
});

slow('restarts find a vote that is forgotten', () => {
  const search = searchIn('raft', phasesWith('restarts'), { mutants: ['vote-not-persisted'] });
  expect(replayed(search, 200)?.invariant).toBe('raft/election-safety');
});

/** Writes everything but these fields. */
function forgetting(...fields: string[]) {
  return ({ durable }: AnyProtocol) => ({
    durable: durable.filter((field) => !fields.includes(field)),
  });
}

function confirmingRetries(protocol: AnyProtocol): Partial<AnyProtocol> {
  return {
    onRequest(state, request, effects) {
      protocol.onRequest(state, request, effects);
      const isRetry = request.attempt > 1 && request.command.type === 'put';
      if (isRetry) effects.respond(request, { type: 'ok', value: null });
    },
  };
}

test.each([
  ['pbft', 'whose disk still has view 0', forgetting('view', 'isActive')],
  ['unique-ids', 'two requests are answered', forgetting('lastMs', 'sequence', 'given')],
  ['consistent-hashing', 'was confirmed by', confirmingRetries],
])('%s is held to what it has told others', (name, message, change) => {
  const search = searchIn(name, phasesWith('restarts'));
  const makeWorld: Search['makeWorld'] = (seed, strategy) => {
    const { config, protocol } = search.makeWorld(seed, strategy);
    return new World({ ...config, protocol: { ...protocol, ...change(protocol) } }, strategy);
  };
  expect(replayed({ ...search, makeWorld }, 60)?.message).toContain(message);
});

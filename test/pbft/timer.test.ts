/** The view-change timer replaces a primary that starves a client, and spares slow backups. */
import { describe, expect } from 'vitest';
import type { Pbft } from '../../protocols/pbft/index.ts';
import { mutatedPbft } from '../../protocols/pbft/mutants/index.ts';
import { SERVED } from '../../protocols/pbft/mutants/mutant.ts';
import type { PbftState } from '../../protocols/pbft/state.ts';
import { run, timed, World } from '../../sim/engine/index.ts';
import { subject } from '../../sim/load/run/subject.ts';
import { runText } from '../helpers/scenario-run.ts';
import { slow } from '../helpers/slow.ts';

const statesOf = ({ nodes }: World) => nodes.map(({ state }) => state as PbftState);
const viewsOf = (world: World) => statesOf(world).map(({ view }) => view);

/** The first primary serves every client but c1. */
function censoring(right: Pbft): Pbft {
  const isCensored = ({ self }: PbftState, client: string) => self === 'n1' && client === 'c1';
  return {
    ...right,
    onRequest(state, request, effects) {
      if (!isCensored(state, request.client)) right.onRequest?.(state, request, effects);
    },
    onMessage: {
      ...right.onMessage,
      Request(state, from, message, effects) {
        if (isCensored(state, message.request.client)) return;
        right.onMessage.Request(state, from, message, effects);
      },
    },
  };
}

/** The first primary gives the request of c1 the last number of its window. */
function parking(right: Pbft): Pbft {
  const censor = censoring(right);
  return {
    ...censor,
    onRequest(state, request, effects) {
      if (state.self !== 'n1' || request.client !== 'c1') {
        censor.onRequest?.(state, request, effects);
        return;
      }
      const { lastAssigned, lastExecuted } = state;
      state.lastExecuted = state.lastAssigned = state.options.windowSize - 1;
      right.onRequest?.(state, request, effects);
      Object.assign(state, { lastAssigned, lastExecuted });
    },
  };
}

function played(protocol: Pbft, more: object): World {
  const scenario = {
    protocol: './primary.ts',
    cluster_config: { nodes: 4 },
    workload: { clients: 2 },
    invariants: [SERVED],
    ...more,
  };
  const { world: config, limits } = subject(scenario, { protocol }).prepare('1');
  const world = new World(config, timed);
  run(world, limits);
  return world;
}

describe('a primary that starves a client (seed 1)', () => {
  slow.each([
    ['ignores it', censoring, {}],
    [
      'ignores one that keeps giving up',
      censoring,
      { retry: { max_attempts: 1, attempt_timeout_ms: 100 } },
    ],
    ['parks its request in a large window', parking, { options: { checkpoint_interval: 100 } }],
  ] as const)('is replaced if it %s', (_, faulty, more) => {
    const world = played(faulty(mutatedPbft([])), { duration: '1500ms', ...more });
    expect(world.violation).toBeNull();
    expect(viewsOf(world)).toEqual([1, 1, 1, 1]);
  });

  slow('is reported if the backups keep it', () => {
    const protocol = censoring(mutatedPbft(['pbft-timer-restarted-by-others']));
    const { violation } = played(protocol, { duration: '14s' });
    expect(violation?.invariant).toBe(SERVED);
    expect(violation?.message).toMatch(/n2 for c1, n3 for c1, n4 for c1$/);
  });
});

describe('a backup stays in its view (seed 1)', () => {
  slow('if its links are so slow that it always waits for the next request of a client', () => {
    const text = `
protocol: pbft
options: { view_change_ms: 500 }
cluster_config: { nodes: 4, regions: [a, b, c, d] }
network_assumptions: { region_latency_ms: { d: { b: 80, c: 80 } } }
workload: { clients: 2 }
duration: 3s`;
    expect(viewsOf(runText(text, '1'))).toEqual([0, 0, 0, 0]);
  });

  slow('if it needs longer than a timeout to catch up after a restart', () => {
    const text = `
protocol: pbft
options: { checkpoint_interval: 64, max_batch: 1, status_ms: 200 }
cluster_config: { nodes: 4 }
workload: { clients: 1 }
faults: [{ at: 10ms, crash: n4, for: 1500ms }]
duration: 3s`;
    const world = runText(text, '1');
    expect(viewsOf(world)).toEqual([0, 0, 0, 0]);
    expect(statesOf(world)[3]?.lastExecuted).toBeGreaterThan(32);
  });
});

slow('a Byzantine node cannot end a view by leaving it (seed 1)', () => {
  const claims = ['n1', 'n2', 'n3'].flatMap((node) => [
    { lie: { message: `${node}<-n4 ViewChange`, field: 'view', value: 1000 } },
    `deliver ${node}<-n4 ViewChange`,
  ]);
  const scenario = {
    protocol: 'pbft',
    options: { read_only: true },
    cluster_config: { nodes: 4 },
    network_assumptions: { latency_ms: 10, byzantine: ['n4'] },
    disk: { sync_ms: 0 },
    workload: { clients: 2, operations: { kind: 'register', reads: 0 } },
    retry: { attempt_timeout_ms: 15, initial_delay_ms: 5 },
    schedule: ['request n4 put z 1', 'fire n4 view-change', ...claims, 'crash n4'],
    duration: '1s',
  };
  const correct = statesOf(runText(JSON.stringify(scenario), '1')).slice(0, 3);
  expect(correct.map(({ view }) => view)).toEqual([0, 0, 0]);
  expect(correct[0]).toHaveProperty('repetitions.length', 2);
});

slow('six dead primaries in a row are no stall, although each doubles the timeout (seed 1)', () => {
  const text = `
protocol: pbft
options: { status_ms: 1000 }
cluster_config: { nodes: 19 }
workload: { clients: 1, limit: 1 }
faults: [{ at: 0ms, crash: [n1, n2, n3, n4, n5, n6] }]
duration: 20s`;
  const world = runText(text, '1');
  expect(world.violation).toBeNull();
  expect(statesOf(world)[6]).toMatchObject({ view: 6, lastExecuted: 1 });
});

/** Real bugs of the protocols of partitioning and of their invariants stay corrected. */
import { describe, expect, test } from 'vitest';
import type { RangeState } from '../../protocols/partitioning/ranges/state.ts';
import { consistentHashingEntry } from '../../protocols/partitioning/ring-store/entry.ts';
import { ringStore } from '../../protocols/partitioning/ring-store/index.ts';
import type { StoreState } from '../../protocols/partitioning/ring-store/state.ts';
import { erase, type World } from '../../sim/engine/index.ts';
import { subject } from '../../sim/load/run/index.ts';
import { runScenario } from '../../sim/trace/run-scenario.ts';
import { played, witness } from './witness.ts';

describe('the ring', () => {
  const holdersOf = (world: World) =>
    world.nodes.filter(({ state }) => (state as StoreState).items.get('k1')).map(({ id }) => id);

  test('keeps a key while its only member is replaced', () => {
    const scenario = {
      protocol: 'consistent-hashing',
      options: { members: ['n1'] },
      cluster_config: { nodes: 3 },
      duration: '4s',
      faults: [
        { at: '100ms', request: { node: 'n1', type: 'put', key: 'k1', value: 1 } },
        { at: '900ms', isolate: 'n2', for: '500ms' },
        { at: '1s', request: { node: 'n2', type: 'join-ring' } },
        { at: '1100ms', request: { node: 'n1', type: 'leave-ring' } },
      ],
    };
    const world = played(scenario);
    expect(world.violation).toBeNull();
    expect(holdersOf(world)).toEqual(['n2']);
    expect(played({ ...scenario, mutants: ['ring-empty-deletes-all'] }).violation?.message).toBe(
      'k1=1 was confirmed by n1, but is on no disk',
    );
  });

  test('deletes a copy that arrives after its last confirmation', () => {
    const scenario = witness('ring-keeps-late-copy');
    const world = played(scenario);
    expect(world.violation).toBeNull();
    expect(holdersOf(world)).toEqual(['n2']);
    expect(played({ ...scenario, mutants: ['ring-keeps-late-copy'] }).violation?.message).toBe(
      'k1 is on 2 nodes, but should be on 1',
    );
  });

  test('is accused if a key has the right number of copies, but not on its owners', () => {
    const right = ringStore();
    const silent = { ...right, onTimer: { ...right.onTimer, gossip() {} } };
    const entry = { ...consistentHashingEntry, create: () => erase(silent) };
    const scenario = {
      protocol: './silent.ts',
      options: { members: ['n1'], copies: 1 },
      cluster_config: { nodes: 2 },
      faults: [
        { at: '1ms', request: { node: 'n1', type: 'put', key: 'k1', value: 1 } },
        { at: '100ms', request: { node: 'n2', type: 'join-ring' } },
        { at: '200ms', request: { node: 'n1', type: 'leave-ring' } },
      ],
      duration: '5s',
    };
    const { violation } = runScenario(subject(scenario, { entry }).prepare('1'));
    expect(violation?.message).toBe('k1 is not on n2, which owns it');
  });

  test('is not accused for keeping one copy, if that is all it should keep', () => {
    const world = played({
      protocol: 'consistent-hashing',
      options: { copies: 1 },
      cluster_config: { nodes: 3 },
      schedule: ['request n1 put k1 1'],
      duration: '200ms',
    });
    expect(world.violation).toBeNull();
    expect(holdersOf(world)).toHaveLength(1);
  });

  test('is not accused during a handover, if gossip is faster than the network', () => {
    const scenario = {
      protocol: 'consistent-hashing',
      options: { members: ['n1'], copies: 1, write_quorum: 1, gossip_ms: 10 },
      cluster_config: { nodes: 2 },
      network_assumptions: { latency_ms: 100, shape: 'fixed' },
      schedule: ['request n1 put k1 1', 'request n2 join-ring', 'request n1 leave-ring'],
    };
    const early = played({ ...scenario, duration: '280ms' });
    expect(early.violation).toBeNull();
    expect(early.unjudged).toContain('consistent-hashing/copies-agree');
    const late = played({ ...scenario, duration: '600ms' });
    expect(late.violation).toBeNull();
    expect(late.unjudged).not.toContain('consistent-hashing/copies-agree');
  });
});

describe('ranges', () => {
  const stateOf = (world: World, node: number) => world.nodes[node]?.state as RangeState;

  test('survive an answer of the directory about an earlier copy', () => {
    const scenario = witness('late-routes-discard-range');
    const world = played(scenario);
    expect(world.violation).toBeNull();
    const range = stateOf(world, 1).held.find(({ start }) => start === 'k5');
    expect([range?.phase, range?.machine.read('k7')]).toEqual(['serving', 1]);
    const { violation } = played({ ...scenario, mutants: ['late-routes-discard-range'] });
    expect(violation?.invariant).toBe('partitioning/nothing-lost');
  });

  test('keep one request while the directory is down, and finish the move afterwards', () => {
    const scenario = {
      protocol: 'range-partitioning',
      options: { owners: ['n4'] },
      cluster_config: { nodes: 4 },
      duration: '6s',
      faults: [
        { at: '1s', crash: ['n1', 'n2'], for: '3s' },
        { at: '2s', request: { node: 'n4', type: 'move-range', key: 'k1', to: 'n3' } },
      ],
    };
    let most = 0;
    const world = played(scenario, (now) => {
      most = Math.max(most, stateOf(now, 2).pending.length);
    });
    expect(world.violation).toBeNull();
    expect(most).toBe(1);
    expect(stateOf(world, 2).held.map(({ phase }) => phase)).toEqual(['serving']);
    const { violation } = played({ ...scenario, mutants: ['directory-requests-pile-up'] });
    expect(violation?.invariant).toBe('partitioning/asks-once');
  });

  test('are not accused if a crash undoes an activation and an unconfirmed write', () => {
    const world = played({
      protocol: 'range-partitioning',
      options: { directory: ['n1'], owners: ['n1'] },
      cluster_config: { nodes: 2 },
      duration: '3s',
      schedule: [
        'run 1s',
        'request n1 get k1',
        'run 100ms',
        'request n1 move-range key=k1 to=n2',
        'deliver n1 disk',
        'deliver n2<-n1 Transfer',
        'deliver n2 disk',
        'deliver n1<-n2 Transferred',
        ...Array(4).fill('deliver n1 disk'),
        'request n1 put k1 1',
        'deliver n2<-n1 Activate',
        'deliver n2<-n1 Forward',
        'crash n2',
        'restart n2',
      ],
    });
    expect(world.violation).toBeNull();
    expect(stateOf(world, 1).held.map(({ phase }) => phase)).toEqual(['serving']);
  });
});

test('replicated ranges are not accused if a range changes its group within one event', () => {
  const world = played({
    protocol: 'replicated-ranges',
    cluster_config: { nodes: 1 },
    disk: { sync_ms: 0 },
    duration: '2s',
    schedule: ['run 1s', 'request n1 move-range key=k1 to=g2'],
  });
  expect(world.violation).toBeNull();
  expect(world.nodes[0]?.state && world.protocol.summary?.(world.nodes[0].state)).toBe(
    'g1 holds no range; g2 holds […, …)',
  );
});

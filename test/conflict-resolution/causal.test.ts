/** Clients that stick to one replica see causes first. Clients that use any replica do not. */
import { expect, test } from 'vitest';
import { causal } from '../../protocols/conflict-resolution/invariants/causality.ts';
import { conflictInvariants } from '../../protocols/conflict-resolution/invariants/index.ts';
import { Table } from '../../protocols/common/table.ts';
import type { Item } from '../../protocols/conflict-resolution/messages.ts';
import { run } from '../../sim/engine/index.ts';
import type { WorldView } from '../../sim/engine/view.ts';
import { entryWorld } from '../helpers/worlds/entry.ts';
import { defaultMap } from '../helpers/workloads.ts';

function violationOf(seed: string, sessions: { readonly sessions?: 'causal' }) {
  const world = entryWorld({
    protocol: 'conflict-resolution',
    seed,
    clients: 3,
    history: [],
    invariants: [...conflictInvariants, causal],
    options: { type: 'mv-register', gossip: 'delta', ...sessions },
    workload: { operations: { ...defaultMap, keys: 3 }, limit: 25 },
  });
  return run(world, { untilUs: 3_000_000, maxEvents: 20_000 }).violation;
}

test('a client that sticks to its replica never sees an older state (seeds 1 to 5)', () => {
  const found = ['1', '2', '3', '4', '5'].map((seed) => violationOf(seed, { sessions: 'causal' }));
  expect(found).toEqual([null, null, null, null, null]);
});

test('a client that uses any replica meets one that lacks what it has seen (seed 1)', () => {
  expect(violationOf('1', {})).toMatchObject({
    invariant: 'conflict-resolution/causal',
    message: expect.stringMatching(
      /^n\d answers c\d, but lacks updates of k\d that c\d has /,
    ) as string,
  });
});

test('an update that arrives before its cause is detected', () => {
  const replica = (self: string) => ({
    incarnation: 0,
    state: { self, items: new Table<Item>(), writes: new Table(), seen: {} },
  });
  const nodes = [replica('n1'), replica('n2')] as const;
  const world = { nodes, nodeIds: ['n1', 'n2'], eventIndex: 3 } as unknown as WorldView;
  const monitor = causal.create(world);
  const update = (node: 0 | 1, key: string) => {
    nodes[node].state.items.set(key, { state: null, updates: { n1: 1 } });
    return monitor.afterEvent(world, node)?.message ?? null;
  };
  expect([update(0, 'x'), update(0, 'y')]).toEqual([null, null]);
  expect(update(1, 'y')).toBe(
    'n2 has update 1 of y by n1, but lacks updates of x that n1 had at that time',
  );
});

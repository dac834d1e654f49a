/** Keys and commands that are also fields of every object. */
import { describe, expect, test } from 'vitest';
import type { StoreState } from '../../protocols/partitioning/ring-store/state.ts';
import { played, rangeState } from './witness.ts';

describe.each(['constructor', '__proto__'])('the key %s', (key) => {
  test('is handed over on the ring', () => {
    const world = played({
      protocol: 'consistent-hashing',
      options: { members: ['n1'] },
      cluster_config: { nodes: 2 },
      schedule: [`request n1 put ${key} 1`, 'request n2 join-ring', 'request n1 leave-ring'],
      duration: '1s',
    });
    expect(world.violation).toBeNull();
    const values = world.nodes.map(({ state }) => (state as StoreState).items.get(key)?.value);
    expect(values).toEqual([undefined, 1]);
  });

  test('adds to the load of its range', () => {
    const world = played({
      protocol: 'range-partitioning',
      cluster_config: { nodes: 1 },
      schedule: [`request n1 put ${key} 1`],
      duration: '1s',
    });
    const { counts } = rangeState(world, 0);
    expect(Object.entries(counts[0]?.keys ?? {})).toEqual([[key, 1]]);
  });
});

test.each(['range-partitioning', 'replicated-ranges', 'multi-paxos'])(
  '%s refuses the command constructor like any other that it does not know',
  (protocol) => {
    const answerTo = (type: string) => {
      const schedule = ['run 1s', `request n1 ${type} key=k1 to=n1`];
      const world = played({ protocol, cluster_config: { nodes: 1 }, schedule, duration: '2s' });
      return world.nodes[0]?.scriptAnswers?.map(({ response }) => response);
    };
    expect(answerTo('constructor')).toEqual([{ type: 'error', code: 'PERMANENT_FAILURE' }]);
  },
);

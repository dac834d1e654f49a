/** The owners of a key on the ring, in quorums and as the targets of faults. */
import { expect, test } from 'vitest';
import type { StoreState } from '../../protocols/partitioning/ring-store/state.ts';
import { played } from './witness.ts';

test.each([
  ['put k 1', 'Store'],
  ['get k', 'Fetch'],
])('%s succeeds once the only silent owner has left', (request, message) => {
  const world = played({
    protocol: 'consistent-hashing',
    cluster_config: { nodes: 2 },
    disk: { sync_ms: 0 },
    schedule: [`request n1 ${request}`, `drop n2<-n1 ${message}`, 'request n2 leave-ring'],
    duration: '1s',
  });
  expect(world.violation).toBeNull();
  expect(world.nodes[0]?.scriptAnswers?.[0]?.response).toMatchObject({ type: 'ok' });
});

test.each(['k1', 'k2', 'k3'])('{nodes:1} is the node that stores %s', (key) => {
  const world = played({
    protocol: 'consistent-hashing',
    options: { copies: 1 },
    cluster_config: { nodes: 9 },
    faults: [
      { at: '1ms', request: { node: 'n1', type: 'put', key, value: 1 } },
      { at: '100ms', crash: '{nodes:1}' },
    ],
    duration: '200ms',
  });
  const crashed = world.nodes.find(({ state }) => state === null);
  expect((crashed?.durable as Partial<StoreState> | null)?.items?.get(key)?.value).toBe(1);
});

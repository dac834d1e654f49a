/** A long outage aims at the servers, also if their callers send datagrams. */
import { expect, test } from 'vitest';
import { EventKind, type PendingEvent, type World } from '../../sim/engine/index.ts';
import type { Setting } from '../../sim/search/strategies/setting.ts';
import { Traffic } from '../../sim/search/strategies/traffic.ts';

test('neither a reply nor a datagram to a peer makes its sender a caller', () => {
  const nodeIds = ['app', 'db-1', 'db-2'];
  const world = { nodeIds } as unknown as World;
  const traffic = new Traffic();
  traffic.watch(world, {} as Setting);
  const send = (from: number, actor: number): void => {
    const event = { kind: EventKind.message, from, actor, payload: { datagram: {} } };
    world.observer?.beforeEvent?.(event as unknown as PendingEvent);
  };
  send(0, 1);
  send(1, 2);
  send(2, 0);
  expect(traffic.serversAmong(nodeIds)).toEqual(['db-1', 'db-2']);
});

/** The parts of the network that the models of whole runs do not observe. */
import { expect, test, vi } from 'vitest';
import { createStreams } from '../../sim/engine/choices/draws.ts';
import { defaultNetwork, EventKind, Network, type NetworkConfig } from '../../sim/engine/index.ts';
import { latencyOf } from '../../sim/engine/network/latency.ts';
import { drop, pass, type Rule } from '../../sim/engine/network/network.ts';
import { retransmit } from '../../sim/engine/network/transport.ts';
import { data } from '../models/puppets.ts';
import { CLIENT, oneClient, pendingIn, place, stage } from './stage.ts';

const { message, request, response } = EventKind;
const networkWith = (more: Partial<NetworkConfig>) => new Network({ ...defaultNetwork, ...more });

function rule(name: string, more: Partial<Rule> = {}): Rule {
  return { name, judge: () => pass, fork: () => rule(name, more), ...more };
}

test('a rule replaces the one of its name, and the hash covers each of them', () => {
  const network = networkWith({});
  const hashes = new Set([network.hash(0, 0)]);
  for (const one of [rule('a'), rule('b'), rule('a', { hash: () => 1 })]) {
    network.add(one);
    hashes.add(network.hash(0, 0));
  }
  network.dropped = new Set(['s']);
  expect(hashes.add(network.hash(0, 0)).size).toBe(5);
  expect(['a', 'b', 'c'].map((name) => network.has(name))).toEqual([true, true, false]);
  expect(network.remove((name) => name === 'a')).toEqual(['a']);
  expect(network.inForce).toMatchObject([{ name: 'b' }]);
});

test('a node sees its own failed lookups, and all aliases and new addresses', () => {
  const network = networkWith({});
  network.add(rule('other'));
  expect(network.dnsAt('n1')).toBeNull();
  const moved = Object.assign(network.fork(), { moved: ['n2'] });
  expect(moved.dnsAt('n1')).toEqual({ fails: false, aliases: [], moved: ['n2'] });
  network.add(rule('fails', { dns: { nodes: ['n1'], to: null } }));
  network.add(rule('alias', { dns: { nodes: ['n2'], to: 'n3' } }));
  expect(network.dnsAt('n1')).toEqual({ fails: true, aliases: [['n2', 'n3']], moved: [] });
  expect(network.dnsAt('n2')?.fails).toBe(false);
});

test('the figures from which liveness checks take their time', () => {
  expect(networkWith({})).toMatchObject({ lossFactor: 1, roundTripUs: 20_000, isPlain: true });
  const regional = networkWith({ lossPpm: 500_000, regions: [0, 1], regionLatencyUs: [[1, 7]] });
  expect(regional).toMatchObject({ lossFactor: 16, roundTripUs: 14, isPlain: false });
  expect([regional.medianUs(0, 1), regional.medianUs(1, 0)]).toEqual([7, 10_000]);
});

test('a heavy tail has its quantiles, and is linear between them', () => {
  const quantiles = [0, 125_000, 250_000, 500_000, 750_000, 900_000, 990_000, 999_000, 999_500];
  const latencies = quantiles.map((quantile) => latencyOf('heavy-tail', 200, 0, () => quantile));
  expect(latencies).toEqual([120, 145, 170, 200, 260, 400, 1200, 4000, 7000]);
});

test.each([true, false])('a send is counted and observed; frozen if careful: %s', (careful) => {
  const { world } = stage({ careful, network: { ...defaultNetwork, lossPpm: 1_000_000 } });
  const onSend = vi.fn();
  world.observer = { afterEvent() {}, onSend };
  const expectSend = (payload: ReturnType<typeof data>, dropped: string | null): void => {
    world.transmit(message, 0, 1, payload);
    expect(onSend).toHaveBeenLastCalledWith({ from: 0, to: 1, payload, dropped });
    expect(Object.isFrozen(payload)).toBe(careful);
  };
  expectSend(data(1), 'loss');
  expectSend(data(2, { key: 's', up: true }), null);
  world.network.add(rule('open'));
  expectSend(data(3), 'loss');
  world.network.add(rule('closed', { judge: () => drop }));
  expectSend(data(4), 'closed');
  world.network.add(rule('fast', { judge: () => ({ kind: 'deliver', afterUs: [1] }) }));
  expectSend(data(5), null);
  for (const event of pendingIn(world)) world.perform(event);
  expect(world.counters).toMatchObject({ sent: 5, dropped: 3, events: 2 });
  expect([world.counters.byKind[message], world.sender]).toEqual([2, 0]);
  world.perform(place(world, { kind: request }));
  expect(world.sender).toBe(-1);
});

test.each([
  [true, true, 1],
  [true, false, 2],
  [false, true, 2],
])('with fifo %s and strictFifo %s, a duplicate arrives %i times', (fifo, strictFifo, copies) => {
  const network = { ...defaultNetwork, duplicatePpm: 1_000_000, fifo };
  const { world } = stage({ network, clients: oneClient() }, strictFifo ? { strictFifo } : {});
  const countOf = (kind: EventKind) => pendingIn(world).filter((one) => one.kind === kind).length;
  world.transmit(message, 0, 1, data(1));
  for (const sequence of [5, 4]) world.transmit(response, 0, CLIENT, { sequence } as never);
  expect([countOf(message), countOf(response)]).toEqual([copies, 4]);
  expect(world.clients[0]?.repeated).toBe(5);
  retransmit(world, place(world, { kind: request, from: CLIENT, payload: { sequence: 6 } }), 9);
  expect(world.clients[0]?.repeated).toBe(fifo ? 5 : 6);
  retransmit(world, place(world, { kind: request, from: -1 }), 9);
  expect(pendingIn(world).at(-1)).toMatchObject({ from: -1, at: 9, name: '', key: '' });
});

test('runs share their links only until the start-up ends', () => {
  const { world } = stage({ seed: 'own', startSeed: () => 'all', startup: ({ now }) => now > 0 });
  expect(world.draws.streams.link(0, 1)).toBe(createStreams('all', 3).link(0, 1));
  world.perform(place(world, { at: 1 }));
  expect(world.draws.streams.link(0, 1)).toBe(createStreams('own', 3).link(0, 1));
});

test('removing an event that was set aside leaves an empty queue usable', () => {
  const puppets = stage();
  const { world } = puppets;
  puppets.inject({ kind: 'pause', nodes: ['n2'] });
  const waiting = place(world);
  puppets.wait(1);
  world.schedule.remove(waiting);
  place(world, { actor: 2, payload: data(2) });
  puppets.wait(1);
  expect(puppets.notes).toMatchObject([{ id: 2 }]);
});

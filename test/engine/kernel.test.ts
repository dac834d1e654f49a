/** What the engine does for a kernel: probes, timeouts, and replies without a process. */
import { expect, test, vi } from 'vitest';
import { cutWrites } from '../../sim/engine/network/cut.ts';
import { kill } from '../../sim/engine/nodes/lifecycle.ts';
import type { Kernel } from '../../sim/engine/network/kernel.ts';
import { partsUnderWay, removeParts } from '../../sim/engine/network/streams.ts';
import { data, type Data, type Puppets } from '../models/puppets.ts';
import { pendingIn, place, stage } from './stage.ts';

const PROBE = 0;
const SECOND = 1_000_000;
const stream = { key: 's', up: true };
const back = { key: 's', up: false };

function kernelWith(more: Partial<Kernel> = {}, giveUpUs: number | null = 5 * SECOND): Kernel {
  return {
    retransmission: (part) => ({
      firstUs: 200_000,
      giveUpUs,
      isProbe: (part as Data).id === PROBE,
    }),
    takes: () => false,
    whilePaused: () => ({ reply: data(8, back), queued: data(9) }),
    whileDown: () => null,
    ...more,
  };
}

function send(puppets: Puppets, ids: readonly number[], part = stream, from = 0): void {
  for (const id of ids) puppets.act(from, (effects) => effects.send('n2', data(id, part)));
}

function notesAfter(puppets: Puppets, us: number): string[] {
  puppets.wait(us);
  return puppets.notes.splice(0).map(({ node, what, id }) => `${node} ${what} ${id}`);
}

function partitioned(kernel: Kernel | null = kernelWith()): Puppets {
  const puppets = stage({}, kernel ? { kernel } : {});
  puppets.inject({ kind: 'isolate', nodes: ['n2'] });
  return puppets;
}

test.each([
  { sent: [PROBE, PROBE], arrived: [PROBE] },
  { sent: [1, PROBE, 2], arrived: [1, 2] },
  { sent: [PROBE, 1, 2], arrived: [1, 2] },
])('a kernel probes only while nothing else waits: $sent', ({ sent, arrived }) => {
  const puppets = partitioned();
  send(puppets, [7], back);
  send(puppets, sent);
  puppets.inject({ kind: 'heal', what: 'all' });
  expect(notesAfter(puppets, 9 * SECOND)).toEqual([7, ...arrived].map((id) => `n2 Data ${id}`));
});

test('a probe needs the way back, and data does not', () => {
  const puppets = stage({}, { kernel: kernelWith() });
  puppets.inject({ kind: 'one-way', from: ['n2'], to: ['n1'] });
  send(puppets, [PROBE]);
  send(puppets, [PROBE], { key: 't', up: true }, 2);
  expect(notesAfter(puppets, SECOND)).toEqual(['n2 Data 0']);
  send(puppets, [1]);
  expect(notesAfter(puppets, 9 * SECOND)).toEqual(['n2 Data 1']);
});

test.each([true, false])('a sender gives up one direction, by its oldest part: up %s', (up) => {
  const puppets = partitioned();
  send(puppets, [1], { key: 's', up });
  puppets.wait(3 * SECOND);
  send(puppets, [2], { key: 's', up });
  send(puppets, [3], { key: 's', up: !up });
  send(puppets, [4], { key: 's', up }, 2);
  expect(notesAfter(puppets, 2 * SECOND - 1)).toEqual([]);
  expect(notesAfter(puppets, 1)).toEqual([`n1 retransmit s${up ? '>' : '<'}`]);
  puppets.inject({ kind: 'heal', what: 'all' });
  expect(notesAfter(puppets, 9 * SECOND)).toEqual(['n2 Data 3', 'n2 Data 4']);
});

test.each([
  ['alarm', kernelWith()],
  ['retransmit', null],
])("a protocol's own timer %s gives up nothing", (timer, kernel) => {
  const puppets = partitioned(kernel);
  send(puppets, [1]);
  puppets.act(0, (effects) => effects.setTimer(timer, 1, 1, 's>'));
  puppets.wait(SECOND);
  expect(puppets.world.heldParts).toHaveLength(1);
});

test.each([
  [0, 200, 200],
  [0, 201, 600],
  [0, 700, 1100],
  [0, 3600, 4200],
  [60_000, 3600, 6200],
  [900_000, 205_000, 324_600],
])('sent at %i ms and cut off for %i ms, a part takes %i ms', (sentMs, cutMs, takesMs) => {
  const puppets = partitioned(kernelWith({}, null));
  puppets.wait(1000 * sentMs);
  send(puppets, [1]);
  puppets.wait(1000 * cutMs);
  puppets.inject({ kind: 'heal', what: 'all' });
  expect(puppets.world.nextTime() / 1000).toBeCloseTo(sentMs + takesMs);
});

test.each<['kill' | 'crash' | 'pause', string[], Partial<Kernel>]>([
  ['kill', ['n1 Reset s'], { takes: () => true }],
  ['kill', ['n1 Data 7'], { whileDown: () => data(7, back) }],
  ['crash', ['n1 retransmit s>'], {}],
  ['pause', ['n2 Data 1'], {}],
  ['pause', ['n1 Data 8', 'n2 Data 9'], { takes: () => true }],
  ['pause', ['n1 Data 8'], { takes: () => true, whilePaused: () => ({ reply: data(8, back) }) }],
])('after a %s of the receiver, a part leads to %j', (kind, notes, more) => {
  const puppets = stage({}, { kernel: kernelWith(more) });
  puppets.inject({ kind, nodes: ['n2'] });
  send(puppets, [1]);
  puppets.wait(9 * SECOND);
  puppets.inject({ kind: 'resume', nodes: ['n2'] });
  expect(notesAfter(puppets, SECOND)).toEqual(notes);
});

test('a rare reply is logged, and a reset gets no reset', () => {
  const whileDown: Kernel['whileDown'] = (_part, _options, _node, report) => {
    report?.('odd');
    return null;
  };
  const puppets = stage({}, { kernel: kernelWith({ whileDown }) });
  const onLog = vi.fn();
  puppets.world.observer = { afterEvent() {}, onLog };
  puppets.inject({ kind: 'kill', nodes: ['n2'] });
  place(puppets.world, { payload: data(1, { ...stream, reset: true }) });
  expect(notesAfter(puppets, SECOND)).toEqual([]);
  const context = { host: 'n2', rare: { code: 'odd' } };
  expect(onLog).toHaveBeenCalledWith(1, { event: 'machine', context });
});

test('a handler knows when the next part of its stream is due', () => {
  const waits: unknown[] = [];
  const { world } = stage(
    {},
    {
      onMessage: { Data: (_state, _from, _part, effects) => void waits.push(effects.nextPartInMs) },
    },
  );
  const parts = [1000, 2000, 5000, 4000].map((at) =>
    place(world, { at, payload: data(1, stream) }),
  );
  for (const part of parts.slice(1)) world.perform(part);
  expect(waits).toEqual([0, 3, 0, Infinity]);
});

test('the parts of a stream are found by link, and removed wherever they wait', () => {
  const puppets = partitioned(null);
  const { world } = puppets;
  puppets.inject({ kind: 'pause', nodes: ['n2'] });
  const waiting = place(world, { payload: data(1, stream) });
  const other = place(world, { payload: data(2) });
  puppets.wait(1);
  for (const link of [{ from: 2 }, { actor: 2 }])
    place(world, { ...link, payload: data(3, stream) });
  place(world, { payload: data(4, back) });
  expect(partsUnderWay(world, 0, 1, data(0, stream))).toEqual([waiting]);
  expect(partsUnderWay(world, 0, 1, data(0))).toEqual([]);
  send(puppets, [5]);
  send(puppets, [6], { key: 't', up: true });
  removeParts(world, 's');
  expect(pendingIn(world)).toEqual([other]);
  puppets.inject({ kind: 'resume', nodes: ['n2'] });
  puppets.inject({ kind: 'heal', what: 'all' });
  expect(notesAfter(puppets, SECOND)).toEqual(['n2 Data 2', 'n2 Data 6']);
});

test.each([true, false])('the start-up ends with a sync of running nodes: %s', (hasSyncedStart) => {
  const puppets = stage(
    { startup: ({ eventIndex }) => eventIndex >= 0, disk: { syncUs: 0, hasSyncedStart } },
    { kernel: kernelWith({ pageCache: () => ({}) }) },
  );
  puppets.inject({ kind: 'kill', nodes: ['n2'] });
  const synced = puppets.world.nodes.map(({ disk }) => disk.syncedAtStart !== undefined);
  expect(synced).toEqual([hasSyncedStart, false, hasSyncedStart]);
});

test('a severed link cuts the first write that can be cut, and holds all that follows', () => {
  const halves = { head: data(31, stream), tail: data(32, stream), report: { bytes: 1 } };
  const cut = vi.fn((part: object) => ((part as Data).id === 2 ? null : halves));
  const { world } = stage({ seed: 'a' }, { kernel: kernelWith({ cut }) });
  const onLog = vi.fn();
  world.observer = { afterEvent() {}, onLog };
  kill(world, 2);
  for (const id of [1, 2, 3, 4]) place(world, { at: id - 1, payload: data(id, stream) });
  world.heldParts = [{ from: 0, to: 1, payload: data(5, stream), cause: -1, sentAt: 0 }];
  place(world, { at: 1, payload: data(6) });
  place(world, { at: 1, from: 1, actor: 0, payload: data(7, back) });
  place(world, { at: 1, actor: 2, payload: data(8, { key: 't', up: true }) });
  cutWrites(world, (from) => from === 0);
  const pending = pendingIn(world).map(({ payload, name }) => name || (payload as Data).id);
  expect(pending).toEqual([1, 2, 6, 7, 8, 31, 'retransmit']);
  expect(world.heldParts.map(({ payload }) => (payload as Data).id)).toEqual([32, 4, 5]);
  const write = { sender: 'n1', receiver: 'n2', receiverState: { a: 0, b: 0 }, runSeed: 'a' };
  expect(cut).toHaveBeenLastCalledWith(data(3, stream), {}, write);
  expect(onLog.mock.calls).toEqual([[0, { event: 'machine', context: halves.report }]]);
});

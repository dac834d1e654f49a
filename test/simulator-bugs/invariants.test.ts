/** Breaks each invariant of the machine that needs no running program. */
import { expect, test } from 'vitest';
import { EventQueue } from '../../sim/engine/event-queue.ts';
import { EventKind, eventStem, isSimulatorBug } from '../../sim/engine/index.ts';
import { giveUp } from '../../sim/engine/network/streams.ts';
import { Clock } from '../../sim/engine/nodes/clock.ts';
import { DiskFile } from '../../sim/programs/linux/files/disk-file.ts';
import { BaseFile, dropUser, fileOf } from '../../sim/programs/linux/files/open-file.ts';
import { Machine } from '../../sim/programs/linux/machine.ts';
import { Link } from '../../sim/programs/linux/net/link.ts';
import { networkOf } from '../../sim/programs/linux/net/network.ts';
import { ByteOrder } from '../../sim/programs/machine/byte-order.ts';
import { disks, Outputs, StoredDisk, tcp } from '../../sim/programs/machine/index.ts';
import { lockdWorld } from '../helpers/lockd.ts';

const SYN = { port: 1, from: 2 };
const stream = { key: 'key', up: true };

function expectBug(work: () => unknown, sentence: string): void {
  let thrown: unknown;
  try {
    work();
  } catch (error) {
    thrown = error;
  }
  expect(String(thrown)).toContain(sentence);
  expect(isSimulatorBug(thrown)).toBe(true);
}

function newKernel(): Machine['kernel'] {
  const hosts = { address: () => null, node: () => null };
  const options = { id: 'a', hosts, seed: 1, disk: new StoredDisk().disk, args: [], env: {} };
  return new Machine({ path: '/a', cwd: '/' } as never, options, new Outputs(() => '')).kernel;
}

function newLink(kernel = newKernel()): Link {
  const link = new Link(networkOf(kernel), { onBytes() {}, onWritable() {}, onFailure() {} });
  link.open('b', stream.key, SYN, false);
  return link;
}

test('a queue that is out of order', () => {
  const queue = new EventQueue();
  queue.push(10, 0);
  queue.push(20, 1);
  queue['keys'][1] = 0;
  expectBug(() => queue.pop(), 'in the order of their times');
});

test('an event that is due early', () => {
  const world = lockdWorld({ idle: true });
  Object.assign(world.scheduleFault(0, { kind: 'heal' }), { at: 1 });
  expectBug(() => world.next(), 'no event is due before its time');
});

test('a sync without a write', () => {
  const world = lockdWorld({ idle: true });
  const sync = world.schedule.add(EventKind.disk, 0, 0, -1, null, '', '', -1);
  expectBug(() => world.perform(sync), 'a sync covers at least one write');
});

test('a monotonic clock that goes back, which no jump or drift causes', () => {
  const clock = new Clock();
  clock.readMonotonic(1000);
  clock.step(-500);
  clock.drift(1000, -900_000);
  expect(clock.readMonotonic(2000)).toBe(1100);
  clock['jumped'] = 0;
  expectBug(() => clock.fork().readMonotonic(2000), 'never goes back');
});

test.each([
  ['lost', 2],
  ['repeated', 0],
])('a segment that is %s, also in a fork', (_, next) => {
  const sender = new ByteOrder();
  const receiver = new ByteOrder();
  const owner = { streams: () => [stream] };
  const segments = [['one'], ['two'], ['three']];
  for (const items of [[SYN], ...segments]) sender.noteSent('b', stream, items);
  for (const items of [[SYN], ...segments.slice(0, 1)])
    receiver.checkReceived('a', stream, items, owner);
  const fork = new ByteOrder();
  fork.copyFrom(receiver);
  for (const items of segments.slice(1)) receiver.checkReceived('a', stream, items, owner);
  expectBug(
    () => fork.checkReceived('a', stream, segments[next] ?? [], owner),
    'once and in order',
  );
});

test('a sender that gives up also discards the parts that wait for a sync', () => {
  const world = lockdWorld({ idle: true });
  const outbox = ['key', 'other'].map((key) => ({
    kind: EventKind.message,
    to: 1,
    payload: { type: 'Note', stream: { key, up: true } },
  }));
  const { disk } = world.own(0);
  disk.write({ token: 1, fields: {}, barrier: true, outbox });
  giveUp(world, 0, 'key>');
  expect(disk.writes[0]?.outbox).toEqual([outbox[1]]);
});

test('a write past the window', () => {
  const link = newLink();
  link.send('x'.repeat(tcp.WINDOW));
  expectBug(() => link.send('x'), 'no more than its window');
});

test('a receive buffer that invents or loses bytes', () => {
  expectBug(() => newLink().inbox.add('x'), 'only bytes that have arrived');
  const { inbox } = newLink();
  inbox.noteWrite(2);
  inbox.add('x');
  expectBug(() => inbox.add(null), 'all bytes before the end');
});

test('two sockets for one connection', () => {
  const kernel = newKernel();
  newLink(kernel);
  expectBug(() => newLink(kernel), 'one socket owns');
});

test('a descriptor that is not counted as an owner', () => {
  const file = new BaseFile();
  const thread = { process: { descriptors: new Map([[3, { file }]]) } };
  expectBug(() => fileOf(thread as never, 3), 'a file that is open');
  expectBug(() => dropUser(newKernel(), file), 'only an owner');
});

test('a file that is closed twice', () => {
  const kernel = newKernel();
  const file = new DiskFile(kernel, disks.ROOT, '/', 0);
  file.close(kernel);
  expectBug(() => file.close(kernel), 'closed only once');
});

test.each(['lose', 'repeat'])('the step %s of a schedule turns off the check of bytes', (kind) => {
  const world = lockdWorld({ idle: true });
  const note = { type: 'Note', stream };
  world.transmit(EventKind.message, 1, 0, note);
  expect(world.nodeActions).toHaveProperty('hasIntactStreams', true);
  const [message] = world.schedule.streams.parts(stream).map((part) => eventStem(world, part));
  const fault = { kind, message };
  world.perform(world.scheduleFault(0, fault));
  expect(world.fork().nodeActions).toHaveProperty('hasIntactStreams', false);
});

/** The timers and errors of a TCP connection, without a program. */
import { expect, test } from 'vitest';
import { E } from '../../sim/programs/linux/abi.ts';
import { Machine } from '../../sim/programs/linux/machine.ts';
import { Link } from '../../sim/programs/linux/net/link.ts';
import { networkOf } from '../../sim/programs/linux/net/network.ts';
import { AF, SOCK } from '../../sim/programs/linux/net/socket.ts';
import { TcpSocket } from '../../sim/programs/linux/net/tcp.ts';
import { copyOf } from '../../sim/programs/linux/snapshot.ts';
import { Outputs, StoredDisk } from '../../sim/programs/machine/index.ts';

const newOutputs = () => new Outputs(() => '');

function connected(harsh = {}, nanoseconds = 0) {
  const hosts = { address: () => null, node: () => null };
  const options = {
    id: 'a',
    hosts,
    seed: 1,
    disk: new StoredDisk().disk,
    args: [],
    env: {},
    harsh,
  };
  const machine = new Machine({ path: '/a', cwd: '/' } as never, options, newOutputs());
  const [{ kernel }, network] = [machine, networkOf(machine.kernel)];
  kernel.now = kernel.bootTime + nanoseconds;
  const socket = new TcpSocket(network, AF.INET, SOCK.STREAM);
  const link = new Link(network, socket);
  link.open('b', 'key', { port: 1, from: 2 }, false);
  return { machine, kernel, network, socket, link };
}

const segment = { key: 'key', up: true, items: [], got: 0 };

test('a keep-alive alarm that rings on time is set for later, however times are rounded', () => {
  const { kernel, network, link } = connected({}, 126_606_358);
  link.setTimeouts({ idleMs: 15_000, probeMs: 1000, dataMs: 0 });
  kernel.now = network.expiry;
  [...network.alarms][0]?.ring();
  expect([...network.alarms].map(({ expiry }) => Math.round((expiry - kernel.now) / 1e9))).toEqual([
    15,
  ]);
});

test('a snapshot reports the writes that it joins to its own run', () => {
  const { machine, link } = connected({ joined_writes: true });
  link.handle({ ...segment, items: ['one'], nextInMs: 0 });
  const { kernel } = copyOf(machine);
  kernel.world = newOutputs();
  networkOf(kernel).receive('b', { ...segment, items: ['two'] });
  expect(JSON.stringify(kernel.world)).toContain('arrived as one chunk');
  expect(JSON.stringify(machine.kernel.world)).not.toContain('arrived as one chunk');
});

test('a reset that overtakes the end of the stream is ECONNRESET to a reader', () => {
  const { kernel, socket, link } = connected({ split_writes: [1] });
  link.handle({ ...segment, items: ['some bytes', null] });
  link.handle({ ...segment, reset: true });
  socket.receive(kernel, 99);
  expect(socket.receive(kernel, 99)).toBe(E.CONNRESET);
});

test('a snapshot that meets a closure fails, and shows it', () => {
  const { machine, link } = connected();
  Object.assign(link, { later: new Set([() => link.peer]) });
  expect(() => copyOf(machine)).toThrow(/cannot copy a closure.*link\.peer/);
});

/**
 * Pairs of local sockets, which event loops use to wake themselves. Other sockets can be made,
 * because runtimes probe with them, but using one for the network makes the run inconclusive.
 */
import { AT, E, ints, O, wordAt } from '../abi.ts';
import { fail, notModelled } from '../errors.ts';
import { addDescriptor, expectFlags, fileOf } from '../files/open-file.ts';
import { Netlink } from '../files/netlink.ts';
import { PipeReader } from '../files/pipe.ts';
import { AF, SOCK, Socket } from '../files/socket.ts';
import { find } from '../files/tree.ts';
import { give, type Calls, type OpenFile, type Result, type Thread } from '../kernel.ts';
import { lengthOf, read, readParts, scatter, write, type Parts } from './descriptors.ts';
import { pathFrom } from './paths.ts';

const MSG = { PEEK: 2, DONTWAIT: 0x40, NOSIGNAL: 0x4000, CMSG_CLOEXEC: 0x4000_0000 };
const SO = { LEVEL: 1, TYPE: 3, ERROR: 4, SNDBUF: 7, RCVBUF: 8, PROTOCOL: 38, DOMAIN: 39 };
/** Offsets in `struct msghdr`. */
const HEADER = { nameLength: 8, vector: 16, count: 24, controlLength: 40, size: 56 };
const [SHUT_RD, SHUT_WR, SHUT_RDWR, BUFFER_SIZE, NETLINK_ROUTE] = [0, 1, 2, 212_992, 0];

const isForNetwork = (file: OpenFile) =>
  file instanceof Socket && (file.family === AF.INET || file.family === AF.INET6);

function socketOf(thread: Thread, descriptor: number, call: string): Socket {
  const file = fileOf(thread, descriptor);
  if (!(file instanceof Socket)) return fail(E.NOTSOCK);
  return isForNetwork(file) ? notModelled(`a network socket (the system call ${call})`) : file;
}

function expectKnown(flags: number, known: number): void {
  if ((flags & ~known) !== 0)
    notModelled(`the flags 0x${(flags >>> 0).toString(16)} of a message on a socket`);
}

function receive(thread: Thread, descriptor: number, parts: Parts, flags: number): Result {
  const { incoming, type } = socketOf(thread, descriptor, 'recv');
  expectKnown(flags, MSG.PEEK | MSG.DONTWAIT | MSG.NOSIGNAL | MSG.CMSG_CLOEXEC);
  if ((flags & MSG.PEEK) === 0 || incoming === null || incoming.size === 0)
    return read(thread, descriptor, parts, (flags & MSG.DONTWAIT) === 0);
  const chunks = incoming.chunks.slice(0, type === SOCK.STREAM ? Infinity : 1);
  return scatter(thread, parts, Buffer.concat(chunks).subarray(0, lengthOf(parts)));
}

function send(thread: Thread, descriptor: number, parts: Parts, flags: number, to: number): Result {
  const { family } = socketOf(thread, descriptor, 'send');
  expectKnown(flags, MSG.DONTWAIT | MSG.NOSIGNAL);
  if (to !== 0 && family !== AF.NETLINK) notModelled('a message to the address of a socket');
  return write(
    thread,
    descriptor,
    parts,
    (flags & MSG.DONTWAIT) === 0,
    (flags & MSG.NOSIGNAL) === 0,
  );
}

const partsOf = (thread: Thread, header: Buffer) =>
  readParts(thread, wordAt(header, HEADER.vector), wordAt(header, HEADER.count));

/** Writes as much of `bytes` as the length at `sizeAt` allows, and their length there. */
function giveSized(thread: Thread, to: number, sizeAt: number, bytes: Buffer): number {
  give(thread, to, bytes.subarray(0, thread.process.memory.readInt(sizeAt)));
  return give(thread, sizeAt, ints(bytes.length));
}

const UNNAMED = Buffer.of(AF.UNIX, 0);
const netlinkAddress = (port: number) => ints(AF.NETLINK, port, 0);

/** The address from which a socket receives: the kernel's, or none. */
const senderTo = (thread: Thread, descriptor: number) =>
  fileOf(thread, descriptor) instanceof Netlink ? netlinkAddress(0) : ints();

export const socketCalls = {
  socket({ process }, family, type, protocol) {
    expectFlags(type, SOCK.TYPE | O.NONBLOCK | O.CLOEXEC);
    if ((family | 0) === AF.NETLINK && (protocol | 0) === NETLINK_ROUTE)
      return addDescriptor(process, new Netlink(type, process.pid), type);
    if (![AF.UNIX, AF.INET, AF.INET6].includes(family | 0))
      notModelled(`a socket of family ${family | 0}`);
    return addDescriptor(process, new Socket(family | 0, type), type);
  },
  socketpair(thread, family, type, _protocol, to) {
    expectFlags(type, SOCK.TYPE | O.NONBLOCK | O.CLOEXEC);
    if ((family | 0) !== AF.UNIX) return E.OPNOTSUPP;
    const [a, b] = [new PipeReader(), new PipeReader()];
    const ends = [
      new Socket(AF.UNIX, type, [a, b.writer]),
      new Socket(AF.UNIX, type, [b, a.writer]),
    ];
    return give(thread, to, ints(...ends.map((end) => addDescriptor(thread.process, end, type))));
  },
  bind(thread, descriptor, address) {
    const isNetlink = socketOf(thread, descriptor, 'bind') instanceof Netlink;
    if (!isNetlink) notModelled('a socket with a name (the system call bind)');
    return thread.process.memory.readInt(address + 8) === 0
      ? 0
      : notModelled('the events of netlink');
  },
  /** Nothing listens. The C library asks the name service cache in this way, and does without. */
  connect(thread, descriptor, address, size) {
    socketOf(thread, descriptor, 'connect');
    const [name = ''] = thread.process.memory
      .read(address, size >>> 0)
      .subarray(2)
      .toString()
      .split('\0');
    if (name !== '') find(thread.kernel, pathFrom(thread, AT.FDCWD, name));
    return E.CONNREFUSED;
  },
  recvfrom(thread, descriptor, address, length, flags, from, sizeAt) {
    const result = receive(thread, descriptor, [[address, length]], flags);
    if (from !== 0 && typeof result === 'number' && result >= 0)
      giveSized(thread, from, sizeAt, senderTo(thread, descriptor));
    return result;
  },
  recvmsg(thread, descriptor, address, flags) {
    const header = thread.process.memory.read(address, HEADER.size);
    const result = receive(thread, descriptor, partsOf(thread, header), flags);
    if (typeof result !== 'number' || result < 0) return result;
    const sender = senderTo(thread, descriptor);
    give(thread, wordAt(header), sender.subarray(0, header.readInt32LE(HEADER.nameLength)));
    header.writeInt32LE(sender.length, HEADER.nameLength);
    return give(thread, address, header.fill(0, HEADER.controlLength), result);
  },
  sendto: (thread, descriptor, address, length, flags, to) =>
    send(thread, descriptor, [[address, length]], flags, to),
  sendmsg(thread, descriptor, address, flags) {
    const header = thread.process.memory.read(address, HEADER.size);
    if (wordAt(header, HEADER.controlLength) > 0)
      notModelled('passing descriptors through a socket');
    return send(thread, descriptor, partsOf(thread, header), flags, wordAt(header));
  },
  shutdown(thread, descriptor, how) {
    const { incoming, outgoing } = socketOf(thread, descriptor, 'shutdown');
    if (how >>> 0 > SHUT_RDWR) return E.INVAL;
    if ((how | 0) !== SHUT_WR) incoming?.close(thread.kernel);
    if ((how | 0) !== SHUT_RD) outgoing?.close(thread.kernel);
    return 0;
  },
  getsockname(thread, descriptor, to, sizeAt) {
    const socket = socketOf(thread, descriptor, 'getsockname');
    return giveSized(
      thread,
      to,
      sizeAt,
      socket instanceof Netlink ? netlinkAddress(socket.port) : UNNAMED,
    );
  },
  getpeername: (thread, descriptor, to, sizeAt) =>
    socketOf(thread, descriptor, 'getpeername').incoming === null
      ? E.NOTCONN
      : giveSized(thread, to, sizeAt, UNNAMED),
  getsockopt(thread, descriptor, level, option, to, sizeAt) {
    const { family, type } = socketOf(thread, descriptor, 'getsockopt');
    const values = {
      [SO.TYPE]: type,
      [SO.DOMAIN]: family,
      [SO.PROTOCOL]: 0,
      [SO.ERROR]: 0,
      [SO.SNDBUF]: BUFFER_SIZE,
      [SO.RCVBUF]: BUFFER_SIZE,
    };
    const value = (level | 0) === SO.LEVEL ? values[option | 0] : undefined;
    return giveSized(
      thread,
      to,
      sizeAt,
      ints(value ?? notModelled(`option ${option | 0} of getsockopt`)),
    );
  },
  /** The size of a buffer is only a wish, and a network socket is never used. */
  setsockopt(thread, descriptor, level, option) {
    if (isForNetwork(fileOf(thread, descriptor))) return 0;
    socketOf(thread, descriptor, 'setsockopt');
    const isSize = (level | 0) === SO.LEVEL && [SO.SNDBUF, SO.RCVBUF].includes(option | 0);
    return isSize ? 0 : notModelled(`option ${option | 0} of setsockopt`);
  },
} satisfies Calls;

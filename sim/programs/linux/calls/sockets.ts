/** The calls that make, name and connect sockets. */
import { E, ints, O } from '../abi.ts';
import { fail, refuse } from '../errors.ts';
import { addDescriptor, expectFlags, fileOf } from '../files/open-file.ts';
import { give, wait, type Calls, type Result, type Thread } from '../kernel.ts';
import { Netlink } from '../net/netlink.ts';
import { networkOf } from '../net/network.ts';
import { AF, OPTION, SOCK, Socket } from '../net/socket.ts';
import { TcpSocket } from '../net/tcp.ts';
import { UdpSocket } from '../net/udp.ts';
import { UnixSocket } from '../net/unix.ts';
import { blocks, pollDelay } from './descriptors.ts';

const [SHUT_RD, SHUT_WR, SHUT_RDWR] = [0, 1, 2];
const [NETLINK_ROUTE, IPPROTO_TCP, IPPROTO_UDP, LONGEST_ADDRESS] = [0, 6, 17, 128];
const IPPROTO_SCTP = 132;

export function socketOf(thread: Thread, descriptor: number): Socket {
  const file = fileOf(thread, descriptor);
  return file instanceof Socket ? file : fail(E.NOTSOCK);
}

/** Writes as much of `bytes` as the length at `sizeAt` allows, and their length there. */
export function giveSized(thread: Thread, to: number, sizeAt: number, bytes: Buffer): number {
  const size = thread.process.memory.readInt(sizeAt);
  if (size < 0) fail(E.INVAL);
  give(thread, to, bytes.subarray(0, size));
  return give(thread, sizeAt, ints(bytes.length));
}

export const addressAt = ({ process }: Thread, address: number, size: number): Buffer =>
  size >>> 0 > LONGEST_ADDRESS ? fail(E.INVAL) : process.memory.read(address, size >>> 0);

function newSocket(thread: Thread, family: number, flags: number, protocol: number): Socket {
  expectFlags(flags, SOCK.TYPE | O.NONBLOCK | O.CLOEXEC);
  const [type, { pid }] = [flags & SOCK.TYPE, thread.process];
  if (family === AF.NETLINK && protocol === NETLINK_ROUTE) return new Netlink(flags, pid);
  if (family === AF.NETLINK) refuse(`protocol ${protocol} of netlink`, E.PROTONOSUPPORT);
  if (family === AF.UNIX) {
    if (protocol !== 0 && protocol !== AF.UNIX) fail(E.PROTONOSUPPORT);
    if (type === SOCK.RAW) refuse('a raw Unix socket', E.SOCKTNOSUPPORT);
    const isKnown = type === SOCK.STREAM || type === SOCK.DGRAM || type === SOCK.SEQPACKET;
    return isKnown ? new UnixSocket(flags, pid) : fail(E.SOCKTNOSUPPORT);
  }
  if (family !== AF.INET && family !== AF.INET6)
    refuse(`a socket of family ${family}`, E.AFNOSUPPORT);
  const network = networkOf(thread.kernel);
  if (type === SOCK.STREAM && [0, IPPROTO_TCP].includes(protocol))
    return new TcpSocket(network, family, flags);
  if (type === SOCK.DGRAM && [0, IPPROTO_UDP].includes(protocol))
    return new UdpSocket(network, family, flags);
  if (protocol === IPPROTO_SCTP && type !== SOCK.RAW) refuse('an SCTP socket', E.PROTONOSUPPORT);
  // As without privileges, and without MPTCP, which Go tries first.
  return fail(type === SOCK.RAW ? E.PERM : E.PROTONOSUPPORT);
}

function accept(thread: Thread, descriptor: number, to: number, sizeAt: number, flags = 0): Result {
  expectFlags(flags, O.NONBLOCK | O.CLOEXEC);
  const listener = socketOf(thread, descriptor);
  if (listener.type === SOCK.DGRAM) return E.OPNOTSUPP;
  const [socket] = listener.backlog ?? fail(E.INVAL);
  if (socket === undefined) {
    if (listener.isReadShut && blocks(listener)) return E.INVAL;
    const timeout = blocks(listener) ? listener.patience(OPTION.RCVTIMEO) : pollDelay(thread);
    return wait(thread, 'change', timeout, E.AGAIN);
  }
  const accepted = addDescriptor(thread.process, socket, flags);
  listener.backlog?.shift();
  socket.flags |= flags & O.NONBLOCK;
  if (to !== 0) giveSized(thread, to, sizeAt, socket.peerName as Buffer);
  return accepted;
}

export const socketCalls = {
  socket: (thread, family, type, protocol) =>
    addDescriptor(thread.process, newSocket(thread, family | 0, type | 0, protocol | 0), type),
  socketpair(thread, family, type, protocol, to) {
    const [a, b] = [0, 1].map(() => newSocket(thread, family | 0, type | 0, protocol | 0));
    if (!(a instanceof UnixSocket && b instanceof UnixSocket)) return E.OPNOTSUPP;
    a.pairWith(b);
    return give(thread, to, ints(...[a, b].map((end) => addDescriptor(thread.process, end, type))));
  },
  bind: (thread, descriptor, address, size) =>
    socketOf(thread, descriptor).bind(thread, addressAt(thread, address, size)),
  listen: (thread, descriptor) => socketOf(thread, descriptor).listen(thread),
  accept: (thread, descriptor, to, sizeAt) => accept(thread, descriptor, to, sizeAt),
  accept4: (thread, descriptor, to, sizeAt, flags) =>
    accept(thread, descriptor, to, sizeAt, flags | 0),
  connect(thread, descriptor, address, size) {
    const socket = socketOf(thread, descriptor);
    const result = socket.connect(thread, addressAt(thread, address, size));
    return (result === E.INPROGRESS || result === E.ALREADY) && blocks(socket)
      ? wait(thread, 'change', socket.patience(OPTION.SNDTIMEO), E.INPROGRESS)
      : result;
  },
  shutdown(thread, descriptor, how) {
    const socket = socketOf(thread, descriptor);
    if (how >>> 0 > SHUT_RDWR) return E.INVAL;
    return socket.shutdown(thread.kernel, (how | 0) !== SHUT_WR, (how | 0) !== SHUT_RD);
  },
  getsockname: (thread, descriptor, to, sizeAt) =>
    giveSized(thread, to, sizeAt, socketOf(thread, descriptor).name),
  getpeername(thread, descriptor, to, sizeAt) {
    const socket = socketOf(thread, descriptor);
    const name = socket instanceof TcpSocket && !socket.isEstablished ? null : socket.peerName;
    return giveSized(thread, to, sizeAt, name ?? fail(E.NOTCONN));
  },
} satisfies Calls;

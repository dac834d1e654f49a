/** `setsockopt` and `getsockopt`. An option that is not listed here is refused. */
import { E, ints, USER, wordAt } from '../abi.ts';
import { fail, refuse } from '../errors.ts';
import type { Calls } from '../kernel.ts';
import { AF, BUFFER_SIZE, OPTION, type Socket } from '../net/socket.ts';
import { KEEP_ALIVE, TcpSocket } from '../net/tcp.ts';
import { UdpSocket } from '../net/udp.ts';
import { UnixSocket } from '../net/unix.ts';
import { giveSized, socketOf } from './sockets.ts';

const LEVEL = { IP: 0, SOCKET: 1, TCP: 6, UDP: 17, IPV6: 41 };
// prettier-ignore
const SO = {
  TYPE: 1003, ERROR: 1004, SNDBUF: 1007, RCVBUF: 1008, PEERCRED: 1017, ACCEPTCONN: 1030,
  PROTOCOL: 1038, DOMAIN: 1039, TCP_INFO: 6011,
};

/** On or off. `TCP_NODELAY` and `TCP_CORK` have no effect: writes may be joined either way. */
// prettier-ignore
const SWITCHES = Object.values({
  IP_RECVERR: 11, IP_FREEBIND: 15, IP_BIND_ADDRESS_NO_PORT: 24, REUSEADDR: 1002, BROADCAST: 1006,
  KEEPALIVE: 1009, OOBINLINE: 1010, REUSEPORT: 1015, NODELAY: 6001, CORK: 6003, QUICKACK: 6012,
  FASTOPEN_CONNECT: 6030, IPV6_RECVERR: 41_025, V6ONLY: 41_026, IP_PKTINFO: OPTION.PKTINFO,
  IPV6_RECVPKTINFO: OPTION.RECVPKTINFO,
});
/** Each with its default. Apart from those in `OPTION`, they are only stored. */
// prettier-ignore
const NUMBERS = Object.values({
  IP_TOS: [1, 0], IP_TTL: [2, 64], IP_MTU_DISCOVER: [10, 1], IP_MULTICAST_TTL: [33, 1],
  IP_MULTICAST_LOOP: [34, 1], IP_MULTICAST_ALL: [49, 1], SNDBUF: [SO.SNDBUF, BUFFER_SIZE],
  RCVBUF: [SO.RCVBUF, BUFFER_SIZE], PRIORITY: [1012, 0], MAXSEG: [6002, 1448],
  KEEPIDLE: [OPTION.KEEPIDLE, KEEP_ALIVE.idle], KEEPINTVL: [OPTION.KEEPINTVL, KEEP_ALIVE.interval],
  KEEPCNT: [OPTION.KEEPCNT, KEEP_ALIVE.count], DEFER_ACCEPT: [6009, 0],
  USER_TIMEOUT: [OPTION.USER_TIMEOUT, 0], FASTOPEN: [6023, 0], NOTSENT_LOWAT: [6025, 0],
  INCOMING_NAPI_ID: [1056, 0], IPV6_MTU_DISCOVER: [41_023, 1],
  IPV6_UNICAST_HOPS: [41_016, 64], IPV6_MULTICAST_HOPS: [41_018, 1],
  IPV6_MULTICAST_LOOP: [41_019, 1], IPV6_MULTICAST_ALL: [41_029, 1], IPV6_TCLASS: [41_067, 0],
} as const);
const DEFAULTS = new Map<number, Buffer>([
  ...SWITCHES.map((name) => [name, ints(0)] as const),
  ...NUMBERS.map(([name, value]) => [name, ints(value)] as const),
  [OPTION.LINGER, Buffer.alloc(8)],
  [OPTION.RCVTIMEO, Buffer.alloc(16)],
  [OPTION.SNDTIMEO, Buffer.alloc(16)],
]);
/** Callers know that older kernels lack `SO_ZEROCOPY`, `TCP_INQ`, `UDP_SEGMENT`, `UDP_GRO`. */
const ABSENT = new Set([1060, 6036, 17_103, 17_104]);
const RANGES: Readonly<Record<number, readonly [number, number]>> = {
  [OPTION.KEEPIDLE]: [1, 32_767],
  [OPTION.KEEPINTVL]: [1, 32_767],
  [OPTION.KEEPCNT]: [1, 127],
  [OPTION.USER_TIMEOUT]: [0, Infinity],
};
const STATE = { ESTABLISHED: 1, CLOSE: 7, CLOSE_WAIT: 8, LISTEN: 10 };
const [TCP_INFO_SIZE, LEAST_BUFFER] = [104, 2304];

function hasLevel(socket: Socket, level: number): boolean {
  if (level === LEVEL.TCP) return socket instanceof TcpSocket;
  if (level === LEVEL.UDP) return socket instanceof UdpSocket;
  if (level === LEVEL.IPV6) return socket.family === AF.INET6;
  return level === LEVEL.IP || level === LEVEL.SOCKET;
}

/** `foreign`: the error for a level that an IPv4 socket lacks. */
function nameOf(socket: Socket, level: number, option: number, foreign: number): number {
  if (level !== LEVEL.SOCKET && socket.family === AF.UNIX) fail(E.OPNOTSUPP);
  if (!hasLevel(socket, level)) {
    if (socket.family === AF.INET) fail(foreign);
    if (socket.family === AF.INET6) fail(E.NOPROTOOPT);
  }
  if (option >>> 0 >= 1000) refuse(`the socket option ${option} of level ${level}`, E.NOPROTOOPT);
  const name = 1000 * level + option;
  return ABSENT.has(name) ? fail(E.NOPROTOOPT) : name;
}

const defaultOf = (name: number): Buffer =>
  DEFAULTS.get(name) ??
  refuse(`the socket option ${name % 1000} of level ${Math.floor(name / 1000)}`, E.NOPROTOOPT);

function stateOf(socket: TcpSocket): number {
  if (socket.backlog !== null) return STATE.LISTEN;
  if (!socket.isEstablished) return STATE.CLOSE;
  return socket.isReadShut ? STATE.CLOSE_WAIT : STATE.ESTABLISHED;
}

function valueOf(socket: Socket, name: number): Buffer {
  if (name === SO.TYPE) return ints(socket.type);
  if (name === SO.DOMAIN) return ints(socket.family);
  if (name === SO.ERROR) return ints(-socket.takeError());
  if (name === SO.ACCEPTCONN) return ints(Number(socket.backlog !== null));
  if (name === SO.PROTOCOL)
    return ints(socket instanceof TcpSocket ? 6 : socket instanceof UdpSocket ? 17 : 0);
  if (name === SO.PEERCRED) {
    const peer = socket instanceof UnixSocket ? socket.peer : null;
    return peer === null ? ints(0, -1, -1) : ints(peer.pid, USER, USER);
  }
  if (name === SO.TCP_INFO && socket instanceof TcpSocket)
    return Buffer.concat([ints(stateOf(socket))], TCP_INFO_SIZE);
  return socket.options.get(name) ?? defaultOf(name);
}

/** What Linux stores for the value that it is given. */
function stored(name: number, given: Buffer): Buffer {
  const value = given.readInt32LE();
  const [least, most] = RANGES[name] ?? [-Infinity, Infinity];
  if (value < least || value > most) fail(E.INVAL);
  if (given.length === 16 && (wordAt(given, 8) < 0 || wordAt(given, 8) >= 1e6)) fail(E.DOM);
  if (name === SO.SNDBUF || name === SO.RCVBUF)
    return ints(2 * Math.max(Math.min(value >>> 0, BUFFER_SIZE), LEAST_BUFFER));
  return SWITCHES.includes(name) ? ints(Number(value !== 0)) : given;
}

export const socketOptionCalls = {
  getsockopt(thread, descriptor, level, option, to, sizeAt) {
    const socket = socketOf(thread, descriptor);
    const value = valueOf(socket, nameOf(socket, level | 0, option | 0, E.OPNOTSUPP));
    const size = thread.process.memory.readInt(sizeAt);
    return giveSized(thread, to, sizeAt, value.subarray(0, size));
  },
  setsockopt(thread, descriptor, level, option, from, size) {
    const socket = socketOf(thread, descriptor);
    const name = nameOf(socket, level | 0, option | 0, E.NOPROTOOPT);
    const { length } = defaultOf(name);
    // The options of IP may be one byte long.
    if ((size | 0) < ((level | 0) === LEVEL.IP ? 1 : length)) return E.INVAL;
    const given = thread.process.memory.read(from, Math.min(size | 0, length));
    socket.options.set(name, stored(name, Buffer.concat([given], length)));
    socket.onOption();
    return 0;
  },
} satisfies Calls;

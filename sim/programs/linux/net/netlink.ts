/** A netlink socket, which lists the node's network interfaces, addresses and route. */
import { E, ints, roundUp } from '../abi.ts';
import { refuse } from '../errors.ts';
import type { Thread } from '../kernel.ts';
import { interfacesOf } from './interfaces.ts';
import { AF, Socket, type Message } from './socket.ts';

// prettier-ignore
const MESSAGE = {
  DONE: 3, NEWLINK: 16, GETLINK: 18, NEWADDR: 20, GETADDR: 22, NEWROUTE: 24, GETROUTE: 26,
};
const REQUESTS = new Set([MESSAGE.GETLINK, MESSAGE.GETADDR, MESSAGE.GETROUTE]);
const [HEADER_SIZE, MULTIPART, DUMP] = [16, 2, 0x300];
const LINK = { ADDRESS: 1, NAME: 3, MTU: 4 };
const ROUTE = { INTERFACE: 4, GATEWAY: 5 };
/** A `struct rtmsg`: the default route, in the main table. */
const DEFAULT_ROUTE = Buffer.of(AF.INET, 0, 0, 0, 254, 3, 0, 1, 0, 0, 0, 0);
const ADDRESS = { PEER: 1, LOCAL: 2, LABEL: 3 };

function attribute(kind: number, value: Buffer): Buffer {
  const length = 4 + value.length;
  return Buffer.concat([ints(length | (kind << 16)), value], roundUp(length, 4));
}

export class Netlink extends Socket {
  /** Its address: the id of the process that has made it. */
  readonly port: number;

  constructor(type: number, port: number) {
    super(AF.NETLINK, type);
    this.port = port;
  }
  get name(): Buffer {
    return ints(AF.NETLINK, this.port, 0);
  }
  get peerName(): Buffer {
    return ints(AF.NETLINK, 0, 0);
  }
  /** It may subscribe to events. None comes, because no interface or route ever changes. */
  bind(): number {
    return 0;
  }
  connect(): number {
    return 0;
  }
  send(thread: Thread, { bytes: request }: Message): number {
    const padded = Buffer.concat([request], HEADER_SIZE + 1);
    const [kind, flags, family] = [
      padded.readUInt16LE(4),
      padded.readUInt16LE(6),
      padded[HEADER_SIZE],
    ];
    if (!REQUESTS.has(kind) || (flags & DUMP) === 0)
      refuse(`request ${kind} of netlink`, E.OPNOTSUPP);
    const reply = (type: number, ...parts: Buffer[]) => {
      const body = Buffer.concat(parts);
      const header = ints(
        HEADER_SIZE + body.length,
        type | (MULTIPART << 16),
        padded.readInt32LE(8),
        this.port,
      );
      this.push(thread.kernel, { bytes: Buffer.concat([header, body]), address: this.peerName });
    };
    interfacesOf(thread).forEach((one, i) => {
      const [name, ip] = [Buffer.from(one.name), Buffer.from(one.ip)];
      if (kind === MESSAGE.GETLINK) {
        const details = [
          attribute(LINK.MTU, ints(one.mtu)),
          attribute(LINK.ADDRESS, Buffer.from(one.mac)),
        ];
        reply(
          MESSAGE.NEWLINK,
          ints(one.type << 16, i + 1, one.flags, 0),
          attribute(LINK.NAME, name),
          ...details,
        );
      } else if (family !== AF.INET6 && kind === MESSAGE.GETROUTE) {
        const via = attribute(ROUTE.GATEWAY, Buffer.of(10, 255, 255, 254));
        if (one.scope === 0)
          reply(MESSAGE.NEWROUTE, DEFAULT_ROUTE, via, attribute(ROUTE.INTERFACE, ints(i + 1)));
      } else if (family !== AF.INET6) {
        const details = [
          attribute(ADDRESS.PEER, ip),
          attribute(ADDRESS.LOCAL, ip),
          attribute(ADDRESS.LABEL, name),
        ];
        reply(MESSAGE.NEWADDR, Buffer.of(AF.INET, 8, 0, one.scope), ints(i + 1), ...details);
      }
    });
    reply(MESSAGE.DONE, ints(0));
    return request.length;
  }
}

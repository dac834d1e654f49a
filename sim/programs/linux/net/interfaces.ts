/** The node's two network interfaces, and the requests of netdevice(7) that describe them. */
import { tcp } from '../../machine/index.ts';
import { E, ints } from '../abi.ts';
import { give, type Thread } from '../kernel.ts';
import { networkOf } from './network.ts';
import { AF } from './socket.ts';

// prettier-ignore
const SIOC = {
  NAME: 0x8910, LIST: 0x8912, FLAGS: 0x8913, ADDRESS: 0x8915, BROADCAST: 0x8919, MASK: 0x891b,
  MTU: 0x8921, MAC: 0x8927, INDEX: 0x8933, ETHTOOL: 0x8946,
};
/** A `struct ifreq` is a name followed by a value. */
const [NAME_SIZE, REQUEST_SIZE] = [16, 40];

export function interfacesOf({ kernel }: Thread) {
  const ip = tcp.ownAddress(networkOf(kernel)).split('.').map(Number);
  const loopback = { ip: [127, 0, 0, 1], mac: [0, 0, 0, 0, 0, 0], type: 772, flags: 0x49 };
  return [
    { name: 'lo\0', mtu: 65_536, scope: 254, ...loopback },
    { name: 'eth0\0', mtu: 1500, scope: 0, ip, mac: [2, 0, ...ip], type: 1, flags: 0x1043 },
  ];
}

const sockaddr = (ip: readonly number[]) => Buffer.concat([ints(AF.INET), Buffer.from(ip)], 16);
const padded = (name: string) => Buffer.concat([Buffer.from(name)], NAME_SIZE);

/** Null if `request` is none about interfaces. */
export function askInterface(thread: Thread, request: number, at: number): number | null {
  if (!Object.values(SIOC).includes(request)) return null;
  // As for a virtual interface. MongoDB asks for its statistics.
  if (request === SIOC.ETHTOOL) return E.OPNOTSUPP;
  const [all, { memory }] = [interfacesOf(thread), thread.process];
  if (request === SIOC.LIST) {
    const [room, to] = [Math.max(memory.readInt(at), 0), memory.readWord(at + 8)];
    const list = all
      .slice(0, to === 0 ? Infinity : Math.floor(room / REQUEST_SIZE))
      .map(({ name, ip }) => Buffer.concat([padded(name), sockaddr(ip)], REQUEST_SIZE));
    give(thread, to, Buffer.concat(list));
    return give(thread, at, ints(REQUEST_SIZE * list.length));
  }
  const index =
    request === SIOC.NAME
      ? memory.readInt(at + NAME_SIZE) - 1
      : all.map(({ name }) => name).indexOf(`${memory.readString(at)}\0`);
  const one = all[index];
  if (one === undefined) return E.NODEV;
  if (request === SIOC.NAME) return give(thread, at, padded(one.name));
  const values = {
    [SIOC.FLAGS]: ints(one.flags),
    [SIOC.ADDRESS]: sockaddr(one.ip),
    [SIOC.BROADCAST]: sockaddr(index === 0 ? [] : [10, 255, 255, 255]),
    [SIOC.MASK]: sockaddr([255]),
    [SIOC.MTU]: ints(one.mtu),
    [SIOC.MAC]: Buffer.concat([ints(one.type).subarray(0, 2), Buffer.from(one.mac)]),
    [SIOC.INDEX]: ints(index + 1),
  };
  return give(thread, at + NAME_SIZE, values[request] as Buffer);
}

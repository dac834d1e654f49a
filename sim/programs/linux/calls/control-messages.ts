/** The control messages of `sendmsg` and `recvmsg`: descriptors, and a datagram's own address. */
import { tcp } from '../../machine/index.ts';
import { E, ints, roundUp, wordAt } from '../abi.ts';
import { fail, refuse } from '../errors.ts';
import { fileOrPathOf } from '../files/open-file.ts';
import type { OpenFile, Thread } from '../kernel.ts';
import { networkOf } from '../net/network.ts';
import { OPTION, type Message, type Socket } from '../net/socket.ts';

/** The size of a `cmsghdr`: a length, and then a kind. */
export const CONTROL_SIZE = 16;
const MOST_RIGHTS = 253;
/** Each is a level and a type. */
const KIND = { RIGHTS: ints(1, 1), IP_PKTINFO: ints(0, 8), IPV6_PKTINFO: ints(41, 50) };
const INTERFACE = { LOOPBACK: 1, ETHERNET: 2 };

function ipv4(host: string): Buffer {
  return Buffer.from(host.split('.').map(Number));
}

function ipv6(host: string): Buffer {
  const bytes = Buffer.alloc(16);
  if (host.includes('.')) bytes.set([0xff, 0xff, ...ipv4(host)], 10);
  else if (host === '::1') bytes[15] = 1;
  return bytes;
}

/** A server names the source of its reply. The route chooses among these addresses anyway. */
function namesOwnSource({ kernel }: Thread, kind: Buffer, data: Buffer): boolean {
  const own = ['0.0.0.0', '127.0.0.1', tcp.ownAddress(networkOf(kernel))];
  if (kind.equals(KIND.IP_PKTINFO)) return own.includes(data.subarray(4, 8).join('.'));
  if (!kind.equals(KIND.IPV6_PKTINFO)) return false;
  return [...own, '::', '::1'].some((host) => ipv6(host).equals(data.subarray(0, 16)));
}

/** The files that the control messages of `sendmsg` pass. */
export function rightsIn(thread: Thread, control: Buffer): OpenFile[] | undefined {
  const files: OpenFile[] = [];
  for (let at = 0; at + CONTROL_SIZE <= control.length; at += roundUp(wordAt(control, at), 8)) {
    const end = at + wordAt(control, at);
    if (end < at + CONTROL_SIZE || end > control.length) fail(E.INVAL);
    const kind = control.subarray(at + 8, at + CONTROL_SIZE);
    const data = control.subarray(at + CONTROL_SIZE, end);
    if (kind.equals(KIND.RIGHTS)) {
      for (let i = 0; i + 4 <= data.length; i += 4) {
        files.push(fileOrPathOf(thread, data.readInt32LE(i)));
      }
    } else if (!namesOwnSource(thread, kind, data)) {
      refuse(`the control message ${kind.readInt32LE(4)} of level ${kind.readInt32LE()}`, E.INVAL);
    }
  }
  if (files.length > MOST_RIGHTS) fail(E.INVAL);
  return files.length === 0 ? undefined : files;
}

interface Control {
  bytes: Buffer;
  isCut: boolean;
}

/** The control messages of `recvmsg`, as far as they fit into `room` bytes. */
export function controlOf(
  socket: Socket,
  { sentTo }: Message,
  descriptors: readonly number[],
  room: number,
): Control {
  const control: Control = { bytes: Buffer.alloc(0), isCut: false };
  const add = (kind: Buffer, ...parts: Buffer[]): void => {
    const data = Buffer.concat(parts);
    const start = roundUp(control.bytes.length, 8);
    const length = Math.min(CONTROL_SIZE + data.length, room - start);
    control.isCut ||= length < CONTROL_SIZE + data.length;
    if (length < CONTROL_SIZE) return;
    const padded = Buffer.concat([control.bytes], start);
    control.bytes = Buffer.concat([padded, ints(length, 0), kind, data], start + length);
  };
  if (descriptors.length > 0) add(KIND.RIGHTS, ints(...descriptors));
  if (sentTo === undefined) return control;
  const index = ints(tcp.isLoopback(sentTo) ? INTERFACE.LOOPBACK : INTERFACE.ETHERNET);
  if (socket.option(OPTION.RECVPKTINFO) !== 0) add(KIND.IPV6_PKTINFO, ipv6(sentTo), index);
  if (socket.option(OPTION.PKTINFO) !== 0 && sentTo.includes('.')) {
    add(KIND.IP_PKTINFO, index, ipv4(sentTo), ipv4(sentTo));
  }
  return control;
}

/** The calls that send and receive on a socket, with addresses, flags and descriptors. */
import { E, ints, O, roundUp, wordAt, words } from '../abi.ts';
import { refuseFlags } from '../errors.ts';
import { addDescriptor } from '../files/open-file.ts';
import { give, wait, WAITS, type Calls } from '../kernel.ts';
import type { Result, Thread } from '../kernel.ts';
import { AF, dropRights, NOTHING, OPTION, SOCK, type Message } from '../net/socket.ts';
import { CONTROL_SIZE, controlOf, rightsIn } from './control-messages.ts';
import { blocks, lengthOf, pollDelay, readParts, scatter, write } from './descriptors.ts';
import type { Parts } from './descriptors.ts';
import { addressAt, giveSized, socketOf } from './sockets.ts';

// prettier-ignore
const MSG = {
  OOB: 1, PEEK: 2, CTRUNC: 8, PROBE: 0x10, TRUNC: 0x20, DONTWAIT: 0x40, WAITALL: 0x100,
  ERRQUEUE: 0x2000, NOSIGNAL: 0x4000, MORE: 0x8000, WAITFORONE: 0x1_0000, FASTOPEN: 0x2000_0000,
  CLOEXEC: 0x4000_0000,
};
/** Offsets in `struct msghdr`, and in `struct mmsghdr`, which begins with one. */
// prettier-ignore
const HEADER = {
  nameLength: 8, vector: 16, count: 24, control: 32, controlLength: 40, flags: 48, size: 56,
  inList: 64,
};
const MOST_MESSAGES = 1024;

/** What is left of the parts after this many bytes. */
function after(parts: Parts, done: number): Parts {
  return parts.map(([address, length]) => {
    const skipped = Math.min(done, length);
    done -= skipped;
    return [address + skipped, length - skipped];
  });
}

/** `report` receives the message, and whether it was cut short. It must take or drop its files. */
function receive(
  thread: Thread,
  descriptor: number,
  parts: Parts,
  flags: number,
  report: (message: Message, isCut: boolean) => void,
): Result {
  const socket = socketOf(thread, descriptor);
  refuseFlags('recv', flags, ~MSG.OOB, E.OPNOTSUPP);
  if ((flags & MSG.ERRQUEUE) !== 0 && socket.family !== AF.UNIX) return E.AGAIN;
  const [isStream, peeks] = [socket.type === SOCK.STREAM, (flags & MSG.PEEK) !== 0];
  const mayWait = blocks(socket) && (flags & MSG.DONTWAIT) === 0;
  const waitMore = () =>
    wait(
      thread,
      'change',
      mayWait ? socket.patience(OPTION.RCVTIMEO) : pollDelay(thread),
      thread.progress || E.AGAIN,
    );
  const room = lengthOf(parts) - thread.progress;
  const wantsMore =
    isStream && mayWait && (flags & MSG.WAITALL) !== 0 && socket.size < room && !socket.isReadShut;
  if (wantsMore && peeks) return waitMore();
  // What a call has read so far comes before an error.
  if (thread.progress > 0 && socket.size === 0) return wantsMore ? waitMore() : thread.progress;
  const message = socket.receive(thread.kernel, room, peeks);
  if (typeof message === 'number') return message === E.AGAIN ? waitMore() : message;
  const { bytes } = message;
  report(message, bytes.length > room);
  const discards = isStream && socket.family !== AF.UNIX && (flags & MSG.TRUNC) !== 0;
  if (discards) thread.progress += bytes.length;
  else thread.progress += scatter(thread, after(parts, thread.progress), bytes.subarray(0, room));
  if (wantsMore && message.rights === undefined) return waitMore();
  return !isStream && (flags & MSG.TRUNC) !== 0 ? bytes.length : thread.progress;
}

function send(
  thread: Thread,
  descriptor: number,
  parts: Parts,
  flags: number,
  { address, rights }: Omit<Message, 'bytes'>,
): Result {
  const socket = socketOf(thread, descriptor);
  // Linux ignores a flag that means nothing to the socket. These have an effect that we lack.
  const ofIp = socket.type === SOCK.STREAM ? MSG.FASTOPEN : MSG.PROBE;
  const lacking = MSG.OOB | (socket.family === AF.UNIX ? 0 : ofIp);
  refuseFlags('send', flags, ~lacking, E.OPNOTSUPP);
  const hasMore = (flags & MSG.MORE) !== 0;
  if (rights !== undefined && socket.family !== AF.UNIX) return E.INVAL;
  const [mayWait, maySignal] = [(flags & MSG.DONTWAIT) === 0, (flags & MSG.NOSIGNAL) === 0];
  return write(thread, descriptor, parts, mayWait, maySignal, (bytes) =>
    socket.send(thread, {
      bytes,
      address,
      hasMore,
      rights: thread.progress === 0 ? rights : undefined,
    }),
  );
}

const partsOf = (thread: Thread, header: Buffer) =>
  readParts(thread, wordAt(header, HEADER.vector), wordAt(header, HEADER.count));

const destination = (thread: Thread, address: number, size: number) =>
  address === 0 || (size | 0) === 0 ? undefined : addressAt(thread, address, size);

function sendMessage(thread: Thread, descriptor: number, at: number, flags: number): Result {
  const header = thread.process.memory.read(at, HEADER.size);
  const address = destination(thread, wordAt(header), header.readInt32LE(HEADER.nameLength));
  const size = wordAt(header, HEADER.controlLength);
  const control = thread.process.memory.read(wordAt(header, HEADER.control), size);
  const rights = rightsIn(thread, control);
  return send(thread, descriptor, partsOf(thread, header), flags, { address, rights });
}

function receiveMessage(thread: Thread, descriptor: number, at: number, flags: number): Result {
  const header = thread.process.memory.read(at, HEADER.size);
  return receive(thread, descriptor, partsOf(thread, header), flags, (message, isCut) => {
    const { address = NOTHING, rights = [] } = message;
    const room = wordAt(header, HEADER.controlLength);
    const fitting = rights.slice(0, Math.max(Math.floor((room - CONTROL_SIZE) / 4), 0));
    const onExec = (flags & MSG.CLOEXEC) === 0 ? 0 : O.CLOEXEC;
    const numbers = fitting.map((file) => addDescriptor(thread.process, file, onExec));
    dropRights(thread.kernel, rights);
    const control = controlOf(socketOf(thread, descriptor), message, numbers, room);
    if (control.bytes.length > 0) give(thread, wordAt(header, HEADER.control), control.bytes);
    if (wordAt(header) !== 0) {
      give(thread, wordAt(header), address.subarray(0, header.readInt32LE(HEADER.nameLength)));
      give(thread, at + HEADER.nameLength, ints(address.length));
    }
    const isControlCut = control.isCut || fitting.length < rights.length;
    const cuts = (isCut ? MSG.TRUNC : 0) | (isControlCut ? MSG.CTRUNC : 0);
    give(
      thread,
      at + HEADER.controlLength,
      words(Math.min(roundUp(control.bytes.length, 8), room)),
    );
    give(thread, at + HEADER.flags, ints(cuts | (flags & MSG.CLOEXEC)));
  });
}

/** Only the first message may wait. Linux returns fewer than were asked for too, on a signal. */
function each(transfer: typeof sendMessage) {
  return (thread: Thread, descriptor: number, list: number, count: number, flags: number) => {
    let done = 0;
    for (; done < Math.min(count >>> 0, MOST_MESSAGES); done++) {
      const at = list + done * HEADER.inList;
      const own = (flags & ~MSG.WAITFORONE) | (done === 0 ? 0 : MSG.DONTWAIT);
      const result = transfer(thread, descriptor, at, own);
      if (done === 0 && (result === WAITS || (result as number) < 0)) return result;
      if (typeof result !== 'number' || result < 0) break;
      give(thread, at + HEADER.size, ints(result));
      thread.progress = 0;
    }
    return done;
  };
}

export const messageCalls = {
  recvfrom: (thread, descriptor, to, length, flags, from, sizeAt) =>
    receive(thread, descriptor, [[to, length]], flags | 0, ({ address = NOTHING, rights }) => {
      dropRights(thread.kernel, rights);
      if (from !== 0) giveSized(thread, from, sizeAt, address);
    }),
  sendto: (thread, descriptor, from, length, flags, to, size) =>
    send(thread, descriptor, [[from, length]], flags | 0, {
      address: destination(thread, to, size),
    }),
  recvmsg: receiveMessage,
  sendmsg: sendMessage,
  recvmmsg: each(receiveMessage),
  sendmmsg: each(sendMessage),
} satisfies Calls;

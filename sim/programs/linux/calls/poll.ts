/** Waiting for several descriptors: `poll`, `select` and epoll. */
import { E, MICROSECOND, MILLISECOND, O, POLL } from '../abi.ts';
import { fail } from '../errors.ts';
import { DiskFile } from '../files/disk-file.ts';
import { ALWAYS, Epoll, EVENT_SIZE } from '../files/epoll.ts';
import { Device, TextFile } from '../files/made-up.ts';
import { addDescriptor, expectFlags, fileOf, MOST_DESCRIPTORS } from '../files/open-file.ts';
import { readyFor } from '../files/open-file.ts';
import { give, wait, WAITS, type Calls, type Result, type Thread } from '../kernel.ts';
import { pollDelay } from './descriptors.ts';
import { maskDuringWait } from './signals.ts';
import { readDuration, timeBytes } from './time.ts';

const [ADD, DELETE, MODIFY] = [1, 2, 3];
/** `EPOLLEXCLUSIVE` may wake all that wait, as here. Only these events may come with it. */
const [EXCLUSIVE, WITH_EXCLUSIVE] = [1 << 28, 0xb000_0000 | POLL.IN | POLL.OUT | ALWAYS];
/** The events that make a descriptor ready in each set of `select`. */
const SELECTED = [POLL.IN | ALWAYS, POLL.OUT | POLL.ERR, 0];

function epollOf(thread: Thread, descriptor: number): Epoll {
  const file = fileOf(thread, descriptor);
  return file instanceof Epoll ? file : fail(E.INVAL);
}

const milliseconds = (ms: number) => ((ms | 0) < 0 ? Infinity : (ms | 0) * MILLISECOND);

function waitUnless(
  ready: number,
  thread: Thread,
  timeout: number,
  mask: number,
): number | typeof WAITS {
  if (ready > 0) return ready;
  if (maskDuringWait(thread, mask)) return E.INTR;
  return wait(thread, 'change', timeout === 0 ? pollDelay(thread) : timeout);
}

function epollWait(
  thread: Thread,
  descriptor: number,
  to: number,
  most: number,
  timeout: number,
  mask = 0,
): Result {
  if ((most | 0) <= 0) return E.INVAL;
  const events = epollOf(thread, descriptor).collect(most | 0);
  thread.process.lastEpoll = descriptor | 0;
  if (events.length > 0) give(thread, to, events);
  return waitUnless(events.length / EVENT_SIZE, thread, timeout, mask);
}

function poll(thread: Thread, address: number, count: number, timeout: number, mask = 0): Result {
  const { memory, descriptors } = thread.process;
  if (count > MOST_DESCRIPTORS) return E.INVAL;
  if (thread.waitsFor === null) thread.polled = memory.read(address, 8 * count);
  const list = Buffer.from(thread.polled as Buffer);
  let ready = 0;
  for (let at = 0; at < list.length; at += 8) {
    const [descriptor, wanted] = [list.readInt32LE(at), list.readUInt16LE(at + 4)];
    const file = descriptors.get(descriptor)?.file;
    const absent = descriptor < 0 ? 0 : POLL.NVAL;
    const events = file && (file.flags & O.PATH) === 0 ? readyFor(file, wanted | ALWAYS) : absent;
    list.writeUInt16LE(events, at + 6);
    if (events !== 0) ready++;
  }
  const result = waitUnless(ready, thread, timeout, mask);
  return result === WAITS ? result : give(thread, address, list, result);
}

function select(
  thread: Thread,
  count: number,
  addresses: readonly number[],
  timeout: number,
  mask = 0,
): Result {
  if (count < 0 || count > MOST_DESCRIPTORS) return E.INVAL;
  let ready = 0;
  const sets = addresses.map((address, which) => {
    const wanted = thread.process.memory.read(address, address === 0 ? 0 : Math.ceil(count / 8));
    return wanted.map((byte, index) => {
      let found = 0;
      for (let bit = 0; bit < 8 && 8 * index + bit < count; bit++) {
        if ((byte & (1 << bit)) === 0) continue;
        if ((fileOf(thread, 8 * index + bit).readiness() & (SELECTED[which] as number)) === 0)
          continue;
        found |= 1 << bit;
        ready++;
      }
      return found;
    });
  });
  const result = waitUnless(ready, thread, timeout, mask);
  if (result !== WAITS && result >= 0)
    sets.forEach((set, which) => give(thread, addresses[which] as number, set));
  return result;
}

/** Calls `use` with the timeout at `address`, and writes back what is left of it. */
function counted(
  thread: Thread,
  address: number,
  unit: number,
  use: (timeout: number) => Result,
): Result {
  const result = use(readDuration(thread, address, unit));
  if (result === WAITS || address === 0 || thread.waitsFor === null) return result;
  give(thread, address, timeBytes(Math.max(thread.deadline - thread.kernel.now, 0), unit));
  return result;
}

export const pollCalls = {
  epoll_create: ({ process }, size) =>
    (size | 0) > 0 ? addDescriptor(process, new Epoll()) : E.INVAL,
  epoll_create1({ process }, flags) {
    expectFlags(flags, O.CLOEXEC);
    return addDescriptor(process, new Epoll(), flags);
  },
  epoll_ctl(thread, descriptor, operation, target, event) {
    const [epoll, file] = [epollOf(thread, descriptor), fileOf(thread, target)];
    const { watches } = epoll;
    if (file instanceof DiskFile || file instanceof TextFile) return E.PERM;
    if (file instanceof Device && file.name !== 'random') return E.PERM;
    if (file === epoll) return E.INVAL;
    if (file instanceof Epoll && file.reaches(epoll)) return E.LOOP;
    if (![ADD, DELETE, MODIFY].includes(operation | 0)) return E.INVAL;
    const isWatched = watches.get(target | 0)?.file === file;
    if (isWatched === ((operation | 0) === ADD)) return isWatched ? E.EXIST : E.NOENT;
    const wanted =
      (operation | 0) === DELETE ? null : thread.process.memory.read(event, EVENT_SIZE);
    const events = wanted?.readInt32LE() ?? 0;
    if ((events & EXCLUSIVE) !== 0) expectFlags(events, isWatched ? 0 : WITH_EXCLUSIVE);
    epoll.remove(target | 0);
    if (wanted !== null) epoll.add(thread.kernel, target | 0, file, wanted);
    return 0;
  },
  epoll_wait: (thread, descriptor, to, most, ms) =>
    epollWait(thread, descriptor, to, most, milliseconds(ms)),
  epoll_pwait: (thread, descriptor, to, most, ms, mask) =>
    epollWait(thread, descriptor, to, most, milliseconds(ms), mask),
  epoll_pwait2: (thread, descriptor, to, most, time, mask) =>
    epollWait(thread, descriptor, to, most, readDuration(thread, time), mask),
  poll: (thread, list, count, ms) => poll(thread, list, count >>> 0, milliseconds(ms)),
  ppoll: (thread, list, count, time, mask) =>
    counted(thread, time, 1, (timeout) => poll(thread, list, count >>> 0, timeout, mask)),
  select: (thread, count, reads, writes, errors, time) =>
    counted(thread, time, MICROSECOND, (timeout) =>
      select(thread, count | 0, [reads, writes, errors], timeout),
    ),
  pselect6(thread, count, reads, writes, errors, time, signals) {
    const mask = signals === 0 ? 0 : thread.process.memory.readWord(signals);
    return counted(thread, time, 1, (timeout) =>
      select(thread, count | 0, [reads, writes, errors], timeout, mask),
    );
  },
} satisfies Calls;

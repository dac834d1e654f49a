/** Waiting for several descriptors: `poll`, `select` and epoll. */
import { E, ints, MICROSECOND, MILLISECOND, O, POLL } from '../abi.ts';
import { fail } from '../errors.ts';
import { DiskFile } from '../files/disk-file.ts';
import { TextFile } from '../files/made-up.ts';
import {
  addDescriptor,
  BaseFile,
  expectFlags,
  fileOf,
  MOST_DESCRIPTORS,
} from '../files/open-file.ts';
import {
  give,
  wait,
  WAITS,
  type Calls,
  type OpenFile,
  type Result,
  type Thread,
} from '../kernel.ts';
import { pollDelay } from './descriptors.ts';
import { maskDuringWait } from './signals.ts';
import { readDuration, timeBytes } from './time.ts';

const [ADD, DELETE, MODIFY] = [1, 2, 3];
const [ONESHOT, EDGE, EVENT_SIZE] = [1 << 30, 1 << 31, 12];
const ALWAYS = POLL.ERR | POLL.HUP;
/** The events that make a descriptor ready in each set of `select`. */
const SELECTED = [POLL.IN | ALWAYS, POLL.OUT | POLL.ERR, 0];

interface Watch {
  readonly file: OpenFile;
  readonly events: number;
  readonly data: Buffer;
  /** The file's `edges` when it was last reported. */
  reported: number;
  isSpent: boolean;
}

/** An epoll has an edge whenever one of its files has. */
const edgesOf = (file: OpenFile): number =>
  file instanceof Epoll
    ? [...file.watches.values()].reduce((sum, watch) => sum + edgesOf(watch.file), file.edges)
    : file.edges;

function eventsOf({ file, events, reported, isSpent }: Watch): number {
  if (isSpent || file.users === 0 || ((events & EDGE) !== 0 && reported === edgesOf(file)))
    return 0;
  return file.readiness() & (events | ALWAYS);
}

class Epoll extends BaseFile {
  readonly watches = new Map<number, Watch>();

  reaches(other: OpenFile): boolean {
    return [...this.watches.values()].some(
      ({ file }) => file === other || (file instanceof Epoll && file.reaches(other)),
    );
  }
  override readiness(): number {
    return [...this.watches.values()].some((watch) => eventsOf(watch) !== 0) ? POLL.IN : 0;
  }
}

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
  let count = 0;
  const { watches } = epollOf(thread, descriptor);
  for (const [target, watch] of watches) {
    const events = eventsOf(watch);
    if (events === 0) continue;
    give(thread, to + EVENT_SIZE * count++, Buffer.concat([ints(events), watch.data]));
    watch.reported = edgesOf(watch.file);
    watch.isSpent = (watch.events & ONESHOT) !== 0;
    if (count < (most | 0)) continue;
    // The others come first next time.
    watches.delete(target);
    watches.set(target, watch);
    break;
  }
  return waitUnless(count, thread, timeout, mask);
}

function poll(thread: Thread, address: number, count: number, timeout: number, mask = 0): Result {
  const { memory, descriptors } = thread.process;
  if (count > MOST_DESCRIPTORS) return E.INVAL;
  const list = memory.read(address, 8 * count);
  let ready = 0;
  for (let at = 0; at < list.length; at += 8) {
    const [descriptor, wanted] = [list.readInt32LE(at), list.readUInt16LE(at + 4)];
    const file = descriptors.get(descriptor)?.file;
    const absent = descriptor < 0 ? 0 : POLL.NVAL;
    const events = file === undefined ? absent : file.readiness() & (wanted | ALWAYS);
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
    if (file === epoll) return E.INVAL;
    if (file instanceof Epoll && file.reaches(epoll)) return E.LOOP;
    if (![ADD, DELETE, MODIFY].includes(operation | 0)) return E.INVAL;
    const isWatched = watches.get(target | 0)?.file === file;
    if (isWatched === ((operation | 0) === ADD)) return isWatched ? E.EXIST : E.NOENT;
    if ((operation | 0) === DELETE) watches.delete(target | 0);
    else {
      const bytes = thread.process.memory.read(event, EVENT_SIZE);
      watches.set(target | 0, {
        file,
        events: bytes.readInt32LE(),
        data: bytes.subarray(4),
        reported: -1,
        isSpent: false,
      });
      epoll.notify(thread.kernel);
    }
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

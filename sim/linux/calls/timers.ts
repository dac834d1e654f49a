/** Descriptors that count: `eventfd` and `timerfd`. */
import { E, O, POLL, wordAt, words } from '../abi.ts';
import { addDescriptor, BaseFile, fileOf } from '../files/open-file.ts';
import { give, type Calls, type Kernel, type Thread, type Timer } from '../kernel.ts';
import { isWallClock, readDuration, timeBytes, TIMER_ABSTIME, timeUntil } from './time.ts';

const EFD_SEMAPHORE = 1;

class EventFile extends BaseFile {
  private count: number;
  private readonly isSemaphore: boolean;

  constructor(count: number, flags: number) {
    super(O.RDWR | (flags & O.NONBLOCK));
    this.count = count;
    this.isSemaphore = (flags & EFD_SEMAPHORE) !== 0;
  }
  override read(_thread: Thread, length: number): Uint8Array | number {
    if (length < 8) return E.INVAL;
    if (this.count === 0) return E.AGAIN;
    const taken = this.isSemaphore ? 1 : this.count;
    this.count -= taken;
    return words(taken);
  }
  override write({ kernel }: Thread, bytes: Buffer): number {
    if (bytes.length < 8) return E.INVAL;
    this.count += wordAt(bytes);
    this.notify(kernel);
    return 8;
  }
  override readiness(): number {
    return (this.count > 0 ? POLL.IN : 0) | POLL.OUT;
  }
}

class TimerFile extends BaseFile implements Timer {
  readonly isWall: boolean;
  expiry = Infinity;
  period = 0;
  count = 0;

  constructor(isWall: boolean, flags: number) {
    super(O.RDWR | (flags & O.NONBLOCK));
    this.isWall = isWall;
  }
  expire(kernel: Kernel): void {
    const count = this.period === 0 ? 1 : 1 + Math.floor((kernel.now - this.expiry) / this.period);
    this.count += count;
    this.expiry += count * this.period || Infinity;
    this.notify(kernel);
  }
  setting({ now }: Kernel): Buffer {
    return Buffer.concat([
      timeBytes(this.period),
      timeBytes(this.expiry === Infinity ? 0 : this.expiry - now),
    ]);
  }
  override read(_thread: Thread, length: number): Uint8Array | number {
    if (length < 8) return E.INVAL;
    const { count } = this;
    this.count = 0;
    return count === 0 ? E.AGAIN : words(count);
  }
  override readiness(): number {
    return this.count > 0 ? POLL.IN : 0;
  }
  override close(kernel: Kernel): void {
    kernel.timers = kernel.timers.filter((timer) => timer !== this);
  }
}

export const timerCalls = {
  eventfd: ({ process }, count) => addDescriptor(process, new EventFile(count >>> 0, 0)),
  eventfd2: ({ process }, count, flags) =>
    addDescriptor(process, new EventFile(count >>> 0, flags), flags),
  timerfd_create({ kernel, process }, clock, flags) {
    const timer = new TimerFile(isWallClock(clock), flags);
    kernel.timers.push(timer);
    return addDescriptor(process, timer, flags);
  },
  timerfd_settime(thread, descriptor, flags, setting, old) {
    const [{ kernel }, timer] = [thread, fileOf(thread, descriptor)];
    if (!(timer instanceof TimerFile)) return E.INVAL;
    const before = timer.setting(kernel);
    const value = readDuration(thread, setting + 16);
    const left =
      (flags & TIMER_ABSTIME) === 0 ? value : timeUntil(thread, setting + 16, timer.isWall);
    timer.period = readDuration(thread, setting);
    timer.expiry = value === 0 ? Infinity : kernel.now + left;
    timer.count = 0;
    kernel.deadline = Math.min(kernel.deadline, timer.expiry);
    return give(thread, old, before);
  },
  timerfd_gettime(thread, descriptor, to) {
    const timer = fileOf(thread, descriptor);
    return timer instanceof TimerFile ? give(thread, to, timer.setting(thread.kernel)) : E.INVAL;
  },
} satisfies Calls;

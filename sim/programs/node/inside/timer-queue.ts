/** The timers of one program, ordered by when they are due on its monotonic clock. */
import { TimerLists } from './loop/timer-lists.ts';

export type Call = (...args: unknown[]) => unknown;

/** A callback with its async context. `release` tells async hooks that it will not run again. */
export type Bound = Call & { release?: () => void };

/** The program that owns the timers. */
interface Owner {
  readonly steady: number;
  readonly latestReading?: number;
  readonly startedSteady: number;
  readonly timers: Timers;
  bound(call: Call, type?: string, handle?: object): Bound;
}

/** A callback may have a `bind` property of its own. */
const { bind } = Function.prototype;

/** What setTimeout and setInterval return. */
export class Timer {
  readonly #owner: Owner;
  #callback: Call;
  call: Bound;
  ms: number;
  readonly args: readonly unknown[];
  isRepeated: boolean;
  at = 0;
  /** Orders timers that are due at the same time. */
  order = 0;
  /** Its index in the heap, or -1 if it is not scheduled. */
  index = -1;
  /** Its numeric id, assigned when a program first converts it to a number. */
  number = 0;
  private isCleared = false;
  private keepsAlive = true;

  constructor(owner: Owner, call: Call, ms: number, args: readonly unknown[], repeats: boolean) {
    this.#owner = owner;
    this.#callback = call;
    this.ms = ms;
    this.args = args;
    this.isRepeated = repeats;
    this.call = owner.bound(bind.call(call, this) as Call, 'Timeout', this);
  }
  // These are private in Node, but packages read them, and set them to change or stop a timer.
  get _destroyed(): boolean {
    return this.index < 0;
  }
  get _idleStart(): number {
    return this.at - this.ms - this.#owner.startedSteady;
  }
  get _idleTimeout(): number {
    return this.isCleared ? -1 : this.ms;
  }
  set _idleTimeout(ms: number) {
    if (ms < 0) this.close();
  }
  get _onTimeout(): Call | null {
    return this.isCleared ? null : this.#callback;
  }
  set _onTimeout(call: Call | null) {
    if (!call) this.close();
    else this.call = this.#owner.bound((this.#callback = call).bind(this), 'Timeout', this);
  }
  get _repeat(): number | null {
    return this.isRepeated ? this.ms : null;
  }
  set _repeat(ms: number | null) {
    if (ms) [this.ms, this.isRepeated] = [ms, true];
    else if (this.isRepeated) this.close();
  }
  ref(): this {
    if (!this.keepsAlive && this.index >= 0) this.#owner.timers.referenced++;
    this.keepsAlive = true;
    return this;
  }
  unref(): this {
    if (this.keepsAlive && this.index >= 0) this.#owner.timers.referenced--;
    this.keepsAlive = false;
    return this;
  }
  hasRef(): boolean {
    return this.keepsAlive;
  }
  /** Restarts a timer that is set or has fired, but not one that was cleared. */
  refresh(): this {
    this.#owner.timers.remove(this, true);
    if (!this.isCleared) this.#owner.timers.add(this);
    return this;
  }
  close(): this {
    this.isCleared = true;
    this.call.release?.();
    this.#owner.timers.remove(this);
    return this;
  }
  [Symbol.toPrimitive](): number {
    return this.#owner.timers.numberOf(this);
  }
  [Symbol.dispose](): void {
    this.close();
  }
}

Object.defineProperty(Timer, 'name', { value: 'Timeout' });

const isBefore = (a: Timer, b: Timer) => a.at < b.at || (a.at === b.at && a.order < b.order);

/** The whole milliseconds that Node makes of a delay. */
export function delayOf(ms: unknown): number {
  const wanted = Number(ms);
  return wanted >= 1 && wanted <= 2_147_483_647 ? Math.trunc(wanted) : 1;
}

export class Timers {
  private readonly owner: Owner;
  /** A binary heap, because every socket with a timeout has a timer. */
  private readonly heap: Timer[] = [];
  private readonly numbers = new Map<number, Timer>();
  private lists: TimerLists | null = new TimerLists();
  private added = 0;
  /** Changes whenever a timer is scheduled or removed. */
  version = 0;
  /** The number of timers that keep the process alive. */
  referenced = 0;
  /** Sees each new timer while its caller is on the stack. */
  onSet: ((timer: Timer) => void) | null = null;

  constructor(owner: Owner) {
    this.owner = owner;
  }
  /** When the next timer is due, or Infinity if there is none. */
  get next(): number {
    return this.heap[0]?.at ?? Infinity;
  }
  /** A process whose next timer is overdue has not run its timers since then. */
  private get awakeAt(): number {
    return Math.min(this.owner.steady, this.next);
  }
  /** The next timer comes first, and the others in no useful order. */
  get all(): readonly Timer[] {
    return this.heap;
  }
  /** Whether any timer keeps the process alive. */
  get keepAlive(): boolean {
    return this.referenced > 0;
  }
  set(call: Call, ms: unknown, args: readonly unknown[] = [], repeats = false): Timer {
    const timer = new Timer(this.owner, call, delayOf(ms), args, repeats);
    this.add(timer);
    this.onSet?.(timer);
    return timer;
  }
  /** Sets an unreferenced timer that Node does not have. Its delay may be below a millisecond. */
  soon(call: Call, ms: number): Timer {
    const timer = new Timer(this.owner, call, ms, [], false).unref();
    this.schedule(timer);
    return timer;
  }
  /** For an owner that never calls `takeLate`, which alone needs Node's lists. */
  keepNoLists(): void {
    this.lists = null;
  }
  add(timer: Timer): void {
    this.schedule(timer);
    this.lists?.add(timer, this.awakeAt);
  }
  private schedule(timer: Timer): void {
    // A program that has computed a deadline from a reading must find it reached.
    const { steady, latestReading = steady } = this.owner;
    timer.at = Math.max(steady, latestReading) + timer.ms;
    timer.order = this.added++;
    this.version++;
    if (timer.hasRef()) this.referenced++;
    this.place(timer, this.heap.length);
  }
  /** Node keeps the empty list of a timer that is unreferenced, or is being refreshed. */
  remove(timer: Timer, keepsEmptyList = !timer.hasRef()): void {
    const { index } = timer;
    // A shared package may hold a timer of another node.
    if (index < 0 || this.heap[index] !== timer) return;
    this.lists?.remove(timer, this.awakeAt, keepsEmptyList);
    timer.index = -1;
    this.version++;
    if (timer.hasRef()) this.referenced--;
    const last = this.heap.pop() as Timer;
    if (last !== timer) this.place(last, index);
  }
  /** Puts a timer into the gap at `index`, and moves it up or down until the heap is in order. */
  private place(timer: Timer, index: number): void {
    const { heap } = this;
    while (index > 0) {
      const parent = (index - 1) >> 1;
      if (!isBefore(timer, heap[parent] as Timer)) break;
      (heap[index] = heap[parent] as Timer).index = index;
      index = parent;
    }
    for (let left = 2 * index + 1; left < heap.length; left = 2 * index + 1) {
      const right = heap[left + 1];
      const child = right !== undefined && isBefore(right, heap[left] as Timer) ? left + 1 : left;
      if (!isBefore(heap[child] as Timer, timer)) break;
      (heap[index] = heap[child] as Timer).index = index;
      index = child;
    }
    (heap[index] = timer).index = index;
  }
  clear(timer: unknown): void {
    if (timer instanceof Timer) timer.close();
    else if (typeof timer === 'number' || typeof timer === 'string') {
      this.numbers.get(Number(timer))?.close();
    }
  }
  /** Removes and returns the first timer that is due at `now`. */
  take(now: number): Timer | null {
    const [first] = this.heap;
    if (first === undefined || first.at > now) return null;
    this.remove(first, false);
    return first;
  }
  /** Removes and yields the timers that are due at `now`, in the order of Node's lists. */
  *takeLate(now: number): Generator<Timer> {
    const due = this.heap.filter(({ at }) => at <= now);
    for (const timer of this.lists?.inOrder(due, this.next) ?? due) {
      // An earlier callback may have cleared or refreshed it.
      if (timer.index < 0 || timer.at > now) continue;
      this.remove(timer, false);
      yield timer;
    }
  }
  numberOf(timer: Timer): number {
    if (timer.number === 0) this.numbers.set((timer.number = this.numbers.size + 1), timer);
    return timer.number;
  }
  drop(): void {
    for (const timer of this.heap.splice(0)) timer.index = -1;
    this.version++;
    this.referenced = 0;
    this.numbers.clear();
    this.lists?.clear();
  }
}

/** What setImmediate returns. */
export class Immediate {
  /** Null once it has run or was cleared. */
  call: Bound | null;
  readonly args: readonly unknown[];
  private keepsAlive = true;

  constructor(owner: Pick<Owner, 'bound'>, call: Call, args: readonly unknown[]) {
    this.call = owner.bound(bind.call(call, this) as Call, 'Immediate', this);
    this.args = args;
  }
  get _destroyed(): boolean {
    return this.call === null;
  }
  ref(): this {
    this.keepsAlive = true;
    return this;
  }
  unref(): this {
    this.keepsAlive = false;
    return this;
  }
  hasRef(): boolean {
    return this.keepsAlive && this.call !== null;
  }
  [Symbol.dispose](): void {
    this.call?.release?.();
    this.call = null;
  }
}

/** Timers of one program, in the order in which they are due on its steady clock. */

export type Call = (...args: unknown[]) => unknown;

/** The program whose timers they are. */
interface Owner {
  readonly steady: number;
  readonly timers: Timers;
  bound(call: Call): Call;
}

/** What setTimeout and setInterval return. */
export class Timer {
  private readonly owner: Owner;
  readonly call: Call;
  readonly ms: number;
  readonly args: readonly unknown[];
  readonly isRepeated: boolean;
  at = 0;
  isOn = false;
  private keepsAlive = true;

  constructor(owner: Owner, call: Call, ms: number, args: readonly unknown[], repeats: boolean) {
    this.owner = owner;
    this.call = owner.bound(call.bind(this));
    this.ms = ms;
    this.args = args;
    this.isRepeated = repeats;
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
    return this.keepsAlive;
  }
  refresh(): this {
    this.owner.timers.remove(this);
    this.owner.timers.add(this);
    return this;
  }
  close(): this {
    this.owner.timers.remove(this);
    return this;
  }
  /** Some keep timers by number. */
  [Symbol.toPrimitive](): number {
    return this.owner.timers.numberOf(this);
  }
  [Symbol.for('nodejs.dispose')](): void {
    this.close();
  }
}

export class Timers {
  private readonly owner: Owner;
  private readonly due: Timer[] = [];
  private readonly numbers = new Map<number, Timer>();

  constructor(owner: Owner) {
    this.owner = owner;
  }
  /** When the next one is due; Infinity: none is. */
  get next(): number {
    return this.due[0]?.at ?? Infinity;
  }
  /** Whether one is left for which a process would stay alive. */
  get keepAlive(): boolean {
    return this.due.some((timer) => timer.hasRef());
  }
  set(call: Call, ms: unknown, args: readonly unknown[] = [], repeats = false): Timer {
    const wanted = Number(ms);
    const delay = wanted >= 1 && wanted <= 2_147_483_647 ? Math.trunc(wanted) : 1;
    const timer = new Timer(this.owner, call, delay, args, repeats);
    this.add(timer);
    return timer;
  }
  /** For what the machine does by itself, also within a millisecond. */
  soon(call: Call, ms: number): void {
    this.add(new Timer(this.owner, call, ms, [], false).unref());
  }
  add(timer: Timer): void {
    const { due } = this;
    timer.at = this.owner.steady + timer.ms;
    timer.isOn = true;
    let place = due.length;
    while (place > 0 && (due[place - 1] as Timer).at > timer.at) place--;
    due.splice(place, 0, timer);
  }
  remove(timer: Timer): void {
    if (!timer.isOn) return;
    timer.isOn = false;
    this.due.splice(this.due.indexOf(timer), 1);
  }
  clear(timer: unknown): void {
    const found = timer instanceof Timer ? timer : this.numbers.get(Number(timer));
    if (found !== undefined) this.remove(found);
  }
  /** Takes out the first one that is due by now. */
  take(now: number): Timer | null {
    const [first] = this.due;
    if (first === undefined || first.at > now) return null;
    this.due.shift();
    first.isOn = false;
    return first;
  }
  numberOf(timer: Timer): number {
    for (const [number, known] of this.numbers) if (known === timer) return number;
    const number = this.numbers.size + 1;
    this.numbers.set(number, timer);
    return number;
  }
  drop(): void {
    this.due.length = 0;
    this.numbers.clear();
  }
}

/** What setImmediate returns. */
export class Immediate {
  call: Call | null;
  readonly args: readonly unknown[];
  constructor(call: Call, args: readonly unknown[]) {
    this.call = call;
    this.args = args;
  }
  ref(): this {
    return this;
  }
  unref(): this {
    return this;
  }
  hasRef(): boolean {
    return this.call !== null;
  }
  [Symbol.for('nodejs.dispose')](): void {
    this.call = null;
  }
}

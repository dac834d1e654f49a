/**
 * The nextTick, immediate and timer queues of one process, run in the order of Node's event loop.
 */
import { Machine } from '../../../machine/clocks.ts';
import type { End } from '../../../machine/part.ts';
import { Timers, type Call, type Immediate, type Timer } from '../timer-queue.ts';

/** Rounds of immediates per virtual millisecond, so that time passes during a setImmediate loop. */
const ROUNDS_PER_MS = 100;
/** A long loop's pauses grow up to this length, to save events. Any input ends a pause early. */
const LONGEST_PAUSE_MS = 100;
/** The nextTick queue drops the entries that have run when there are this many. */
const DONE_TICKS = 4096;

export abstract class EventLoop extends Machine {
  end: End | null = null;
  /** How many steps have begun. Microtasks run between two of them. */
  steps = 0;
  readonly timers = new Timers(this);
  /** The immediates of the next round. */
  immediates: Immediate[] = [];
  /** The remaining immediates of this round, in reverse order. */
  private round: Immediate[] = [];
  /** The process.nextTick queue. Functions and their arguments alternate. */
  private ticks: unknown[] = [];
  private tick = 0;
  private act: (() => void) | null = null;
  private roundsLeft = 0;
  /** After a timer or a round, due timers come before the next round. */
  private areTimersNext = false;
  /** Whether the immediates must wait for the next input. */
  private isPaused = false;
  /** Set while a loop of immediates is paused because its rounds are used up. */
  private pause: { readonly since: number; readonly at: number; readonly timer: Timer } | null =
    null;

  abstract fail(error: unknown): void;
  /** Whether anything but immediates keeps the process alive. */
  protected abstract get isWaiting(): boolean;
  /** If not, the immediates wait for a later tick. */
  protected abstract mayRunImmediates(): boolean;

  /** Binds a callback to its async context, once a program uses one; see `async-context.ts`. */
  bound(call: Call, _type?: string): Call {
    return call;
  }
  nextTick(call: Call, args: readonly unknown[]): void {
    this.ticks.push(this.bound(call, 'TickObject'), args);
  }
  get hasTicks(): boolean {
    return this.tick < this.ticks.length;
  }
  /** Whether work remains at the current virtual time. */
  get isBusy(): boolean {
    if (this.end !== null) return false;
    return this.hasTicks || this.round.length > 0 || (!this.isPaused && this.immediates.length > 0);
  }
  protected get hasImmediates(): boolean {
    return this.immediates.some((immediate) => immediate.hasRef());
  }

  /** Starts a tick for an input. The caller then runs `step` in the realm until no work remains. */
  begin(wall: number, steady: number, act: () => void): void {
    // An input that arrives during a synchronous call is handled when that has returned.
    const waitMs = Math.max(0, (this.blockedUntil ?? steady) - steady);
    this.wall = Math.max(wall + waitMs, 0);
    this.steady = Math.max(steady, this.steady);
    this.clockReads = 0;
    this.act = act;
    this.isPaused = this.areTimersNext = false;
    if (this.immediates.length === 0) this.pause = null;
    const ms = this.pause === null ? 1 : this.steady - this.pause.at;
    this.roundsLeft = Math.max(1, ROUNDS_PER_MS * Math.min(ms, LONGEST_PAUSE_MS));
    this.pause?.timer.close();
  }
  /** Whether this timer only resumes a loop of immediates. */
  endsPause(timer: Timer): boolean {
    return timer === this.pause?.timer;
  }
  fire(timer: Timer): void {
    this.areTimersNext = true;
    if (timer.isRepeated) this.timers.add(timer);
    timer.call(...timer.args);
  }

  /** One step of a tick. It runs as a script in the realm, so that microtasks run when it ends. */
  step(): void {
    const { act } = this;
    this.steps++;
    try {
      if (act !== null) {
        this.act = null;
        act();
      } else if (!this.hasTicks) this.runImmediate();
    } catch (error) {
      this.fail(error);
    }
    while (this.tick < this.ticks.length) {
      // A chain of callbacks that each queue the next takes no memory in Node.
      if (this.tick >= DONE_TICKS && 2 * this.tick >= this.ticks.length) {
        this.ticks = this.ticks.slice(this.tick);
        this.tick = 0;
      }
      const call = this.ticks[this.tick++] as Call;
      const args = this.ticks[this.tick++] as readonly unknown[];
      try {
        if (args.length === 0) call();
        else call(...args);
      } catch (error) {
        this.fail(error);
      }
    }
    // Setting a length is slow, even that of an empty array.
    if (this.tick > 0) this.ticks.length = 0;
    this.tick = 0;
  }

  private runImmediate(): void {
    if (this.round.length === 0 && !this.startRound()) return;
    const immediate = this.round.pop() as Immediate;
    const { call } = immediate;
    immediate.call = null;
    call?.(...immediate.args);
  }
  private startRound(): boolean {
    this.isPaused = true;
    if (this.immediates.length === 0) return false;
    if (this.areTimersNext && this.timers.next <= this.steady) return false;
    // Unreferenced immediates neither keep a process alive nor wake it.
    if (!this.hasImmediates && (this.areTimersNext || !this.isWaiting)) return false;
    if (this.roundsLeft-- <= 0) {
      const { steady: at } = this;
      const since = this.pause?.since ?? at;
      const timer = this.timers.set(() => {}, Math.min(at - since, LONGEST_PAUSE_MS)).unref();
      this.pause = { since, at, timer };
      return false;
    }
    if (!this.mayRunImmediates()) return false;
    this.isPaused = false;
    this.areTimersNext = true;
    this.round = this.immediates.reverse();
    this.immediates = [];
    return true;
  }

  protected dropQueues(): void {
    this.timers.drop();
    this.immediates = [];
    this.round = [];
    this.ticks = [];
    this.tick = 0;
  }
}

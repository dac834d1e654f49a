/**
 * Shows the timers of a node to the engine, so that a strategy can choose among them. A timer may
 * be late, but as in Node it never overtakes an earlier one of its node.
 */
import { timerId } from '../engine/index.ts';
import type { Timer, Timers } from '../programs/node/index.ts';
import { titleOf } from './timer-titles.ts';

/** The engine takes at most two hours. */
const LONGEST_MS = 7_000_000;
/** The timeout of a call. */
const TIMEOUT = 'call-timeout';
/**
 * A library may count twenty ticks before it acts, and no strategy would choose them all in a row.
 * This timer stands for all ticks up to the next action. Each tick postpones it, so it never fires
 * in the order of time.
 */
export const TICKS = 'many-ticks';
const MOST_TICKS = 40;
/** The election timeout of etcd's Raft and its ports. */
const USUAL_TICKS = 10;

export function timeoutOf(name: string, lengthUs: number): number {
  return name === TICKS ? Math.round((lengthUs * USUAL_TICKS) / (MOST_TICKS + 1)) : lengthUs;
}

export interface TimerChange {
  readonly kind: 'timer';
  readonly name: string;
  readonly key: string;
  /** When it is due on the monotonic clock, or null to cancel it. */
  readonly at: number | null;
}

/** A timer that is cleared loses its callback, so the name of one that has fired needs a copy. */
export type Called = Pick<Timer, '_onTimeout'>;

interface Slot {
  readonly name: string;
  readonly key: string;
  readonly timer: Timer;
  /** The timer gets another `order` whenever it is scheduled again. */
  order: number;
}

export class TimerSlots {
  /** The intervals that the node has set while it started. Replaced, never changed. */
  routine: readonly Pick<Slot, 'name' | 'key' | 'timer'>[] = [];
  /** A timeout that the node has set after its start is too long for the engine. */
  hasDistantTimeout = false;
  private readonly ofStart = new WeakSet<Timer>();
  /** The callback of all timeouts of calls. */
  private readonly onTimeout: unknown;
  private readonly timers: Timers;
  private readonly slots = new Map<Timer, Slot>();
  private readonly ids = new Map<string, Slot>();
  /** The name of the timer that seems to count ticks. */
  private ticker: string | null = null;
  /** The `version` of the timers at the last update. */
  private version = -1;

  constructor(timers: Timers, onTimeout: unknown) {
    this.timers = timers;
    this.onTimeout = onTimeout;
  }

  find(name: string, key: string): Timer | undefined {
    return this.ids.get(timerId(name, key))?.timer;
  }

  private nameOf(timer: Called): string {
    return timer._onTimeout === this.onTimeout ? TIMEOUT : nameOf(timer);
  }

  /** Its name in a story. */
  titleOf(timer: Called): string {
    const { _onTimeout: callback } = timer;
    return (callback && callback !== this.onTimeout && titleOf(callback)) || this.nameOf(timer);
  }

  /** The engine has fired it. If an earlier timer ran in its place, `update` sets it again. */
  renew(timer: Timer): void {
    const slot = this.slots.get(timer);
    if (slot === undefined) return;
    slot.order = -1;
    this.version = -1;
  }

  /** Adds what the engine must change. `silent` names a timer that has just fired in vain. */
  update(changes: Pick<TimerChange[], 'push'>, isStart: boolean, silent: string | null): void {
    if (this.version === this.timers.version) return;
    this.version = this.timers.version;
    for (const slot of this.slots.values()) {
      const { name, key, timer, order } = slot;
      if (timer.index >= 0 && timer.order === order) continue;
      this.slots.delete(timer);
      this.ids.delete(timerId(name, key));
      if (this.ofStart.has(timer)) this.routine = this.routine.filter((one) => one.timer !== timer);
      changes.push({ kind: 'timer', name, key, at: null });
      if (name === this.ticker && key === '') {
        changes.push({ kind: 'timer', name: TICKS, key, at: null });
      }
    }
    this.hasDistantTimeout = false;
    for (const timer of this.timers.all) {
      if (timer.ms > LONGEST_MS) {
        if (isStart) this.ofStart.add(timer);
        this.hasDistantTimeout ||= !timer.isRepeated && !this.ofStart.has(timer);
        continue;
      }
      if (this.slots.has(timer)) continue;
      const isTimeout = timer._onTimeout === this.onTimeout;
      // There are many of these, and each gets its turn when it is the next timer.
      if (isTimeout && timer.index > 0) continue;
      const { name, key } = this.add(timer, this.nameOf(timer));
      changes.push({ kind: 'timer', name, key, at: timer.at });
      if (isStart && timer.isRepeated) this.ofStart.add(timer);
      if (this.ofStart.has(timer)) this.routine = [...this.routine, { name, key, timer }];
      if (isTimeout || key !== '' || timer.ms * (MOST_TICKS + 1) > LONGEST_MS) continue;
      if (name === silent || (isStart && timer.isRepeated)) this.ticker ??= name;
      if (name === this.ticker) {
        changes.push({ kind: 'timer', name: TICKS, key, at: timer.at + MOST_TICKS * timer.ms });
      }
    }
  }

  /** The key is the lowest free one, so that removing an event renames few others. */
  private add(timer: Timer, name: string): Slot {
    let key = '';
    for (let count = 2; this.ids.has(timerId(name, key)); count++) key = String(count);
    const slot = { name, key, timer, order: timer.order };
    this.slots.set(timer, slot);
    this.ids.set(timerId(name, key), slot);
    return slot;
  }
}

const EVENT = /\.emit\(['"]([\w -]+)['"]/;
const OWN_METHOD = /\b_?(?:this|self)\d?\.#?(?!emit\()(\w+)\(/;
const ANY_CALL = /\b(?!(?:function|async|if|for|while|catch|forEach|map|call)\b)([A-Za-z_]\w*)\(/;
const namesBySource = new Map<string, string>();

/** `campaign` for `() => this.#campaign()`. Unlike a line, this name survives a fix of the code. */
function nameOf({ _onTimeout: callback }: Called): string {
  const own = callback?.name ?? '';
  if (own !== '') return own.replaceAll(/bound |\W/g, '') || 'timer';
  // The realm's `toString` removes the probes, which takes longer than the event.
  const compiled = callback === null ? '' : Function.prototype.toString.call(callback);
  let name = namesBySource.get(compiled);
  if (name === undefined) {
    const source = String(callback);
    const found = OWN_METHOD.exec(source) ?? EVENT.exec(source) ?? ANY_CALL.exec(source);
    name = found?.[1]?.replaceAll(' ', '-') ?? 'timer';
    namesBySource.set(compiled, name);
  }
  return name;
}

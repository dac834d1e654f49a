/**
 * Shares a shrink between threads. Each thread runs the whole algorithm, so all reach the same
 * candidates in the same order. Most candidates fail, and a thread skips those that another has
 * seen fail. No thread waits: if its next candidate is taken, it tries a later one.
 */

/** The cost of a candidate. Threads that skip it count it too, so all spend the same budget. */
export interface Cost {
  readonly replays: number;
  readonly work: number;
}

/** `repeat`: the candidate was accepted or threw, so each thread must run it itself. */
const State = { free: 0, taken: 1, failed: 2, repeat: 3 } as const;

/** State, replays, work. */
const WIDTH = 3;

/** Later candidates are tried by every thread. Untouched memory costs nothing. */
const SLOTS = 2_000_000;

/** For `ShrinkRequest.verdicts`. */
export function sharedVerdicts(): Int32Array {
  return new Int32Array(new SharedArrayBuffer(SLOTS * WIDTH * Int32Array.BYTES_PER_ELEMENT));
}

export class Verdicts {
  private readonly table: Int32Array;
  private used = 0;

  constructor(table: Int32Array) {
    this.table = table;
  }

  /** The first of the slots for the next `count` candidates; null when there is no room. */
  reserve(count: number): number | null {
    this.used += count;
    return this.used * WIDTH <= this.table.length ? this.used - count : null;
  }

  /** The slot to try now: `slot` itself, or one before `end` while another thread has `slot`. */
  take(slot: number, end: number): number {
    for (let at = slot; at < end; at++) {
      const state = Atomics.compareExchange(this.table, at * WIDTH, State.free, State.taken);
      if (state === State.free) return at;
      if (state === State.repeat) break;
    }
    return slot;
  }

  /** Null unless the candidate is known to fail. */
  failure(slot: number): Cost | null {
    const field = (offset: number) => Atomics.load(this.table, slot * WIDTH + offset);
    return field(0) === State.failed ? { replays: field(1), work: field(2) } : null;
  }

  publish(slot: number, failure: Cost | null): void {
    if (failure !== null) this.table.set([failure.replays, failure.work], slot * WIDTH + 1);
    Atomics.store(this.table, slot * WIDTH, failure === null ? State.repeat : State.failed);
  }
}

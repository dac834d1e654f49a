/**
 * Shares a shrink between threads. Each thread runs the whole algorithm, so all reach the same
 * candidates in the same order. Most candidates pass, and a thread skips those that another has
 * seen pass. No thread waits: if its next candidate is taken, it tries a later one.
 */

/** The cost of a candidate. Threads that skip it count it too, so all spend the same budget. */
export interface Cost {
  readonly replays: number;
  readonly work: number;
}

/** `repeat`: the candidate has failed or thrown, so each thread must run it itself. */
const State = { free: 0, taken: 1, passed: 2, repeat: 3 } as const;

const Field = { state: 0, mark: 1, replays: 2, work: 3 } as const;
const WIDTH = 4;

/** Later candidates are tried by every thread. Untouched memory costs nothing. */
const SLOTS = 2_000_000;

/** The table of a new shrink. */
export function sharedVerdicts(): Int32Array {
  return new Int32Array(new SharedArrayBuffer(SLOTS * WIDTH * Int32Array.BYTES_PER_ELEMENT));
}

/** One thread's view of the table. */
export class Verdicts {
  private readonly table: Int32Array;
  private used = 0;

  constructor(table: Int32Array) {
    this.table = table;
  }

  /** The slots for the next `count` candidates of a shrink that has done `work`. Null if full. */
  reserve(count: number, work: number): Slots | null {
    const start = this.used;
    this.used += count * WIDTH;
    const hasRoom = this.used <= this.table.length;
    return hasRoom ? new Slots(this.table.subarray(start, this.used), work | 0) : null;
  }
}

export class Slots {
  private readonly table: Int32Array;
  /** A thread whose runs differ, as with code that is not deterministic, has another mark. */
  private readonly mark: number;

  constructor(table: Int32Array, mark: number) {
    this.table = table;
    this.mark = mark;
  }

  /** The candidate to try now: `due` itself, or a later one while another thread has `due`. */
  take(due: number): number {
    for (let index = due; index * WIDTH < this.table.length; index++) {
      const state = Atomics.compareExchange(this.table, index * WIDTH, State.free, State.taken);
      if (state === State.free) return index;
      if (state === State.repeat) break;
    }
    return due;
  }

  /** Null unless the candidate is known to pass. */
  costOfPass(index: number): Cost | null {
    const field = (offset: number) => Atomics.load(this.table, index * WIDTH + offset);
    if (field(Field.state) !== State.passed || field(Field.mark) !== this.mark) return null;
    return { replays: field(Field.replays), work: field(Field.work) };
  }

  /** `cost` is null unless the candidate has passed. */
  publish(index: number, cost: Cost | null): void {
    // A slot holds only integers of 32 bits.
    const fits = cost !== null && cost.work === (cost.work | 0);
    if (fits) this.table.set([this.mark, cost.replays, cost.work], index * WIDTH + Field.mark);
    Atomics.store(this.table, index * WIDTH, fits ? State.passed : State.repeat);
  }
}

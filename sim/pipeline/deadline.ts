/** The one clock of a test. Its stages ask it whether to go on. */
import { realMs } from '../support/io/index.ts';
import type { TimeLimit } from './find/budget.ts';

/** How long after the deadline runs may still be repeated for a report. */
const GRACE_MS = { flag: 10_000, option: 3000, timeout: 300, assumed: 300 };

export class Deadline {
  private readonly limit: TimeLimit | null;
  private readonly signal: AbortSignal | undefined;
  private readonly clock: () => number;
  private readonly began: number;
  private reservedMs = 0;

  constructor(limit: TimeLimit | null, signal?: AbortSignal, clock = realMs) {
    this.limit = limit;
    this.signal = signal;
    this.clock = clock;
    this.began = clock();
  }

  spentMs(): number {
    return this.clock() - this.began;
  }

  /** Whether at most `ms` are left for searching and shrinking. */
  isWithin(ms: number): boolean {
    return this.spentMs() + this.reservedMs + ms >= (this.limit?.searchMs ?? Infinity);
  }

  readonly isOutOfTime = (): boolean => this.isWithin(0);

  /** Whether the report must do without further runs. */
  readonly isOver = (): boolean => {
    const { limit, signal } = this;
    if (signal?.aborted === true) return true;
    return limit !== null && this.spentMs() >= limit.searchMs + GRACE_MS[limit.kind];
  };

  /** Does work that the report will repeat, and keeps as much time free for that. */
  reserving<Result>(work: () => Result): Result {
    const since = this.clock();
    const result = work();
    this.reservedMs = this.clock() - since;
    return result;
  }
}

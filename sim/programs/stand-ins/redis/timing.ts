/**
 * When a deadline takes effect. For Redis it has passed only in the next millisecond. Redis sets no
 * timer for it, but looks after each batch of commands, and in a task that runs ten times a second.
 */
import { maxDelayMs } from './settings.ts';

const PERIOD_MS = 100;

export interface Timeout {
  cancel(): void;
}

interface Pending extends Timeout {
  readonly at: number;
  readonly action: () => void;
}

const wholeSeconds = (ms: number): number => Math.floor(ms / 1000);

/** A timer may fire a microsecond before its time. */
const steadyMs = (): number => Math.round(performance.now() * 100) / 100;

export class Timing {
  private readonly startedAt = steadyMs();
  private readonly pending = new Set<Pending>();
  private readonly afterTimer: () => void;

  constructor(afterTimer: () => void) {
    this.afterTimer = afterTimer;
  }

  /** `at` is a time of the wall clock. */
  hasPassed(at: number): boolean {
    return Date.now() > at;
  }

  /** How long an idle server takes to notice a deadline that is `ms` away. */
  delayFor(ms: number): number {
    const uptime = steadyMs() - this.startedAt;
    const task = Math.ceil((uptime + ms + 1) / PERIOD_MS) * PERIOD_MS;
    return Math.min(Math.ceil(task - uptime), maxDelayMs);
  }

  /** When a save point is due. Redis compares whole seconds, and wants more than it names. */
  saveTime(savedAt: number, ms: number): number {
    return 1000 * (wholeSeconds(savedAt + ms) + 1);
  }

  /** Calls `action` when the server notices that `ms` have passed. */
  after(ms: number, action: () => void): Timeout {
    const timeout: Pending = {
      at: Math.floor(steadyMs()) + ms,
      action,
      cancel: () => {
        clearTimeout(timer);
        this.pending.delete(timeout);
      },
    };
    const timer = setTimeout(() => {
      this.endDue();
      if (this.pending.has(timeout)) end(timeout);
      this.afterTimer();
    }, this.delayFor(ms));
    this.pending.add(timeout);
    return timeout;
  }

  /** Ends the timeouts that have passed, the earliest first. */
  endDue(): void {
    if (this.pending.size === 0) return;
    const now = Math.floor(steadyMs());
    const due = [...this.pending].filter(({ at }) => at < now).toSorted((a, b) => a.at - b.at);
    // A client that one of them releases may serve another.
    for (const timeout of due) if (this.pending.has(timeout)) end(timeout);
  }
}

function end(timeout: Pending): void {
  timeout.cancel();
  timeout.action();
}

/** Notices after a few runs that a test's timeout leaves no time for all of them. */
import { SHAPE_CYCLE } from '../../search/index.ts';
import { number } from '../../support/io/index.ts';
import { moreTimeText, type SearchBudget, type TimeLimit } from './budget.ts';

const LEAST_RUNS = 3;
/** With less time left, the verdict says the same within moments. */
const LEAST_LEFT_MS = 5000;

export class Pace {
  private readonly limit: TimeLimit | null;
  private readonly wanted: number;
  private last = { runs: 0, spentMs: 0 };
  /** The first runs are the slowest, so only the quickest one proves that time will lack. */
  private quickestMs = Infinity;
  private hasWarned = false;

  constructor({ runs, work }: SearchBudget, limit: TimeLimit | null) {
    this.limit = limit;
    this.wanted = work === Infinity && runs < Infinity ? runs : Math.min(runs, SHAPE_CYCLE);
  }

  /** Takes the time at which this many runs have ended. Returns a warning at most once. */
  warningAfter(runs: number, spentMs: number): string | null {
    const { limit, wanted, last } = this;
    if (limit === null || this.hasWarned || runs <= last.runs) return null;
    this.quickestMs = Math.min(this.quickestMs, (spentMs - last.spentMs) / (runs - last.runs));
    this.last = { runs, spentMs };
    const leftMs = limit.searchMs - spentMs;
    const fitting = runs + Math.floor(leftMs / this.quickestMs);
    if (runs < LEAST_RUNS || leftMs < LEAST_LEFT_MS || fitting >= wanted) return null;
    this.hasWarned = true;
    return (
      `At this pace, the timeout leaves time for ${number(fitting)} of ${number(wanted)} runs. ` +
      'Make a run cheaper with a shorter `duration` or `quiet`, or fewer `clients`; or ' +
      moreTimeText({ ...limit, searchMs: this.quickestMs }, wanted)
    );
  }
}

/** The share of a test's work that the runs near its saved runs get, for all files together. */
import type { Work } from '../../engine/index.ts';
import type { Inquiry } from './inquiry.ts';

export const SHARE_OF_TEST = 1 / 5;

/** What some runs have cost; see `workOf`. */
export interface Cost {
  readonly runs: number;
  readonly work: number;
}

export class Share {
  readonly spent = { runs: 0, work: 0 };

  /**
   * Gives the inquiries a run in turn, until one fails or the share of `test` is used up. A later
   * call goes on from there, so `test` may be the cost so far.
   */
  *spend(inquiries: readonly Inquiry[], test: Cost, mustEnd = (): boolean => false): Work<void> {
    while (!mustEnd()) {
      const [next] = inquiries
        .filter((one) => one.isOpen && this.affords(one, test))
        .toSorted((a, b) => a.runs - b.runs);
      if (next === undefined) return;
      const workBefore = next.work;
      yield* next.tryNext();
      this.spent.runs++;
      this.spent.work += next.work - workBefore;
      if (next.hasFailed) return yield* next.seekOwnFailure();
    }
  }

  /** Whether a run fits that costs as much as the costliest so far. */
  private affords({ mostWork, hasCostlyStart }: Inquiry, test: Cost): boolean {
    if (hasCostlyStart && this.spent.runs + 1 > SHARE_OF_TEST * test.runs) return false;
    return this.spent.work + mostWork <= SHARE_OF_TEST * test.work;
  }
}

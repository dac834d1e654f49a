/** Measures how long a pass has gained nothing. */
import type { Work } from '../../engine/index.ts';
import type { Cost } from './verdicts.ts';

export class Patience {
  private readonly spent: Cost;
  private readonly leastTries: number;
  private lastTry = 0;
  private workAtGain = 0;

  /** `spent` changes with each try. The pass gets `leastTries` tries after each gain. */
  constructor(spent: Cost, leastTries: number) {
    this.spent = spent;
    this.leastTries = leastTries;
    this.renew();
  }

  /** The work since the last gain. It is 0 until those tries are made. */
  get inVain(): number {
    const { replays, work } = this.spent;
    return replays >= this.lastTry ? work - this.workAtGain : 0;
  }

  renew(): void {
    this.lastTry = this.spent.replays + this.leastTries;
    this.workAtGain = this.spent.work;
  }

  /** Does work that does not belong to the pass. */
  *apartFrom<Result>(other: Work<Result>): Work<Result> {
    const { replays, work } = this.spent;
    const result = yield* other;
    this.lastTry += this.spent.replays - replays;
    this.workAtGain += this.spent.work - work;
    return result;
  }
}

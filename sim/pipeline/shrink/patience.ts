/** Ends a pass of the shrinker that has gained nothing for a while. */
import type { Work } from './play.ts';

/** The totals of a shrink, which change with each try. */
interface Replayer {
  readonly replays: number;
  readonly work: number;
  readonly maxFailedWork: number;
  hasGivenUp: boolean;
}

export class Patience {
  private readonly replayer: Replayer;
  private readonly leastTries: number;
  private lastTry = 0;
  private lastWork = 0;

  /** However costly they are, the pass gets `leastTries` tries after each gain. */
  constructor(replayer: Replayer, leastTries: number) {
    this.replayer = replayer;
    this.leastTries = leastTries;
    this.renew();
  }

  renew(): void {
    this.lastTry = this.replayer.replays + this.leastTries;
    this.lastWork = this.replayer.work + this.replayer.maxFailedWork;
  }

  /** Does work that does not belong to the pass. */
  *apartFrom<Result>(other: Work<Result>): Work<Result> {
    const { replays, work } = this.replayer;
    const result = yield* other;
    this.lastTry += this.replayer.replays - replays;
    this.lastWork += this.replayer.work - work;
    return result;
  }

  /** Ask only with a candidate left to try. */
  isOver(): boolean {
    const { replayer } = this;
    const isOver = replayer.replays >= this.lastTry && replayer.work > this.lastWork;
    replayer.hasGivenUp ||= isOver;
    return isOver;
  }
}

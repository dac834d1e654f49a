/** Ends a pass of the shrinker that has gained nothing for a while. */
import { CHEAP_SHRINK, type Allowance } from './allowance.ts';
import type { Work } from '../play/index.ts';

/** The totals of a shrink, which change with each try. */
interface Replayer {
  readonly replays: number;
  readonly work: number;
  readonly maxFailedWork: number;
  readonly allowance: Allowance;
  hasGivenUp: boolean;
  canGoFurther: boolean;
}

export class Patience {
  private readonly replayer: Replayer;
  private readonly leastTries: number;
  private lastTry = 0;
  private workAtGain = 0;

  /** Within the allowance, the pass gets `leastTries` tries after each gain. */
  constructor(replayer: Replayer, leastTries: number) {
    this.replayer = replayer;
    this.leastTries = leastTries;
    this.renew();
  }

  renew(): void {
    this.lastTry = this.replayer.replays + this.leastTries;
    this.workAtGain = this.replayer.work;
  }

  /** Does work that does not belong to the pass. */
  *apartFrom<Result>(other: Work<Result>): Work<Result> {
    const { replays, work } = this.replayer;
    const result = yield* other;
    this.lastTry += this.replayer.replays - replays;
    this.workAtGain += this.replayer.work - work;
    return result;
  }

  /** Ask only with a candidate left to try. One that `savesFaults` may use the whole allowance. */
  isOver(savesFaults = false): boolean {
    const { replayer } = this;
    const { replays, work, maxFailedWork, allowance } = replayer;
    const inVain = replays >= this.lastTry ? work - this.workAtGain : 0;
    const isHopeless = inVain > maxFailedWork;
    const isWasteful = !savesFaults && work > CHEAP_SHRINK && inVain > allowance.inVain;
    const isSpent = isWasteful || work > allowance.total;
    const isOver = isHopeless || isSpent;
    replayer.canGoFurther ||= isSpent && !isHopeless;
    replayer.hasGivenUp ||= isOver;
    return isOver;
  }
}

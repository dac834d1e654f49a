/**
 * PCT: random priorities, and d - 1 points at which the highest drops below all others. It finds a
 * bug of depth d with a probability that is polynomial in the length of a run. Burckhardt et al.,
 * "A randomized scheduler with probabilistic guarantees of finding bugs" (ASPLOS 2010). Chains of
 * messages replace threads, as in Ozkan et al., "Randomized testing of distributed systems with
 * probabilistic guarantees" (PCTCP, OOPSLA 2018). The chains here are simpler: an event's first
 * message continues its chain, and every other message starts a new one.
 */
import type { Enabled } from '../../engine/index.ts';
import { Prioritized } from './prioritized.ts';

/** Each run picks one of these depths. */
const DEPTHS: readonly number[] = [2, 3, 4, 5];

export class Pct extends Prioritized {
  readonly name = 'pct';
  /** The bug depth that this run targets. */
  readonly depth: number;
  /** How often a priority was lowered. */
  changes = 0;
  private readonly changeAt: readonly number[];
  private continues = false;

  constructor(seed: number, horizon: number) {
    super(seed, horizon);
    this.depth = DEPTHS[this.rng.below(DEPTHS.length)] as number;
    this.changeAt = Array.from({ length: this.depth - 1 }, () => this.rng.below(horizon));
  }

  protected priorityOf(): number {
    // One child continues the chain of the event that has just happened.
    if (!this.continues || this.current === -1) return this.rng.bits() >>> 0;
    this.continues = false;
    return this.current;
  }

  protected beforeChoice(enabled: Enabled, step: number): void {
    this.continues = true;
    if (!this.changeAt.includes(step)) return;
    const best = this.highest(enabled);
    if (best < 0) return;
    this.changes++;
    // Below all random priorities, and above those that were lowered before.
    this.set(enabled.delivery(best), this.changes - this.depth - 1);
  }
}

/**
 * POS: every event has a random priority, and those that race with the chosen event get a new one.
 * Two events race if they happen to the same actor. POS samples each partial order with an
 * exponentially higher probability than a random walk does. Yuan, Yang and Gu, "Partial order aware
 * concurrency sampling" (CAV 2018).
 */
import { ChoiceClass, type Enabled } from '../../engine/index.ts';
import { Prioritized } from './prioritized.ts';

export class Pos extends Prioritized {
  readonly name = 'pos';

  protected priorityOf(): number {
    return this.rng.bits() >>> 0;
  }

  protected beforeChoice(enabled: Enabled): void {
    const { lastActor } = this;
    if (lastActor < 0) return;
    const deliveries = enabled.ends[ChoiceClass.deliver] as number;
    for (let i = 0; i < deliveries; i++) {
      const event = enabled.delivery(i);
      if (event.actor === lastActor) this.set(event, this.priorityOf());
    }
  }
}

/**
 * Only the nodes of one random quorum communicate at a time, while the others wait. Every decision
 * is made by a quorum, so consensus bugs tend to occur where one takes over from another. Inspired
 * by the lossy rounds of Drăgoi et al., "Testing consensus implementations using communication
 * closure" (OOPSLA 2020).
 */
import { ChoiceClass, valueOf } from '../../engine/index.ts';
import type { Enabled, PendingEvent, RunInfo, Strategy } from '../../engine/index.ts';
import { shuffled } from '../../faults/index.ts';
import { Rng } from '../rng.ts';
import { ordinaryWeights, weighted } from '../weights.ts';

/** The probability per step of a new quorum, in parts per million. Each run picks one. */
const TURNS_PPM = [100_000, 200_000, 350_000, 500_000] as const;
/** The range of the probability that the newest message is preferred. */
const LEAST_PPM = 300_000;
const MOST_PPM = 900_000;

export class Quorums implements Strategy {
  readonly name = 'quorums';
  readonly order = 'untimed';
  readonly draw = valueOf;
  /** By node: 1 while it is active. */
  active = new Uint8Array(0);
  private readonly quorum: number;
  private readonly rng: Rng;
  private readonly turnPpm: number;
  private readonly newestPpm: number;

  /** `quorum` is the number of nodes that are active at a time. */
  constructor(seed: number, quorum: number) {
    this.quorum = quorum;
    this.rng = new Rng(seed);
    this.turnPpm = TURNS_PPM[this.rng.below(TURNS_PPM.length)] as number;
    this.newestPpm = LEAST_PPM + this.rng.below(MOST_PPM - LEAST_PPM + 1);
  }

  begin({ nodes }: RunInfo): void {
    this.active = new Uint8Array(nodes);
    this.turn();
  }

  choose(enabled: Enabled): number {
    const { rng } = this;
    for (;;) {
      // An idle quorum is eventually replaced, so the loop ends.
      if (rng.happens(this.turnPpm)) this.turn();
      if (rng.happens(this.newestPpm)) {
        const newest = this.newestDelivery(enabled);
        if (newest >= 0) return newest;
      }
      const choice = weighted(enabled, ordinaryWeights, rng);
      if (choice < 0) return rng.below(enabled.count);
      const event = enabled.at(choice);
      if (event === null || this.isAmongActive(event)) return choice;
    }
  }

  /** Activates a new random quorum. */
  private turn(): void {
    const { active, rng } = this;
    const order = shuffled(active.length, (bound) => rng.below(bound));
    order.forEach((node, place) => (active[node] = Number(place < this.quorum)));
  }

  private newestDelivery(enabled: Enabled): number {
    for (let at = (enabled.ends[ChoiceClass.deliver] as number) - 1; at >= 0; at--) {
      if (this.isAmongActive(enabled.delivery(at))) return at;
    }
    return -1;
  }

  /** Clients, and faults of the timeline, are always active. */
  private isAmongActive({ from, actor }: PendingEvent): boolean {
    const { active } = this;
    return active[actor] !== 0 && active[from] !== 0;
  }
}

/**
 * Byzantine round plans. Of the first r rounds, d have a network fault and c a process fault, which
 * is one lie sent to some receivers. All other rounds are fault-free, so a plan is only d + c small
 * random numbers. Winter et al., "Randomized testing of Byzantine fault tolerant algorithms"
 * (ByzzFuzz, OOPSLA 2023).
 */
import { ChoiceClass, valueOf, type Enabled, type RunInfo } from '../../engine/index.ts';
import type { PendingEvent, Strategy } from '../../engine/index.ts';
import { liesAbout } from '../../faults/index.ts';
import { Rng } from '../rng.ts';
import { weighted, weightsOf } from '../weights.ts';

/** The weights of the action that starts a round. The rest of a round is deliveries. */
const actions = weightsOf({ client: 60, timer: 30, restart: 10, timeline: 20 });

const MOST_PARTITIONS = 2;
const MOST_LIES = 3;
/** The range of r, the number of rounds that may have faults. */
const LEAST_ROUNDS = 3;
const MOST_ROUNDS = 12;

export class ByzantineRounds implements Strategy {
  readonly name = 'byzantine-rounds';
  readonly order = 'untimed';
  readonly draw = valueOf;
  /** Rounds that have begun. */
  begun = 0;
  /** By round: the side of each node, one bit per node. 0 means no partition. */
  readonly cuts: Int32Array;
  /** By round: the number of its lie, or -1. */
  readonly lies: Int32Array;
  private readonly rng: Rng;
  private nodes = 0;
  /** The actors that have yet to receive this round's lie, one bit each. */
  private receivers = 0;

  constructor(seed: number) {
    const rng = new Rng(seed);
    this.rng = rng;
    const rounds = LEAST_ROUNDS + rng.below(MOST_ROUNDS - LEAST_ROUNDS + 1);
    this.cuts = new Int32Array(rounds);
    this.lies = new Int32Array(rounds).fill(-1);
    for (let d = rng.below(MOST_PARTITIONS + 1); d > 0; d--) {
      this.cuts[rng.below(rounds)] = rng.bits();
    }
    for (let c = 1 + rng.below(MOST_LIES); c > 0; c--) {
      this.lies[rng.below(rounds)] = rng.below(liesAbout);
    }
  }

  begin({ nodes }: RunInfo): void {
    this.nodes = nodes;
  }

  choose(enabled: Enabled): number {
    const lie = this.nextLie(enabled);
    if (lie >= 0) return lie;
    const delivery = this.nextDelivery(enabled);
    if (delivery >= 0) return delivery;
    this.begun++;
    this.receivers = this.rng.bits();
    const action = weighted(enabled, actions, this.rng);
    return action < 0 ? this.rng.below(enabled.count) : action;
  }

  /** This round's lie for its next receiver, or -1 if none is left. */
  private nextLie(enabled: Enabled): number {
    const variant = this.lies[this.begun - 1] ?? -1;
    if (variant < 0 || this.receivers === 0) return -1;
    const start = enabled.ends[ChoiceClass.lie - 1] as number;
    const end = enabled.ends[ChoiceClass.lie] as number;
    // Amnesia and twin faults come last. They are fewer than the lies about one message.
    for (let at = start + variant; at < end; at += liesAbout) {
      const bit = 1 << (enabled.actor(at) & 31);
      if ((this.receivers & bit) === 0) continue;
      this.receivers &= ~bit;
      return at;
    }
    return -1;
  }

  /** The oldest delivery that this round's partition allows, or -1. */
  private nextDelivery(enabled: Enabled): number {
    const count = enabled.ends[ChoiceClass.deliver] as number;
    for (let at = 0; at < count; at++) if (this.passes(enabled.delivery(at))) return at;
    return -1;
  }

  private passes({ from, actor }: PendingEvent): boolean {
    const sides = this.cuts[this.begun - 1] ?? 0;
    if (sides === 0 || from < 0 || from >= this.nodes || actor >= this.nodes) return true;
    return (((sides >> (from & 31)) ^ (sides >> (actor & 31))) & 1) === 0;
  }
}

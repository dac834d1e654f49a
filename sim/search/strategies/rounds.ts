/**
 * Each round is one action, then deliveries over the links that a mask leaves open, until none is
 * left or a quota is reached. Masked messages stay in flight. A bug that is 30 messages deep is
 * only a few rounds deep. After Bano et al., "Twins" (OPODIS 2021), and Winter et al., "Randomized
 * testing of Byzantine fault tolerant algorithms" (ByzzFuzz, OOPSLA 2023).
 */
import { ChoiceClass, valueOf } from '../../engine/index.ts';
import type { Enabled, PendingEvent, RunInfo, Strategy } from '../../engine/index.ts';
import { Rng } from '../rng.ts';
import { weighted, weightsOf } from '../weights.ts';

/** The weights of the action that starts a round. */
const actions = weightsOf({
  client: 25,
  timer: 45,
  restart: 12,
  heal: 4,
  crash: 10,
  drop: 1,
  duplicate: 3,
  partition: 2,
  timeline: 4,
  lie: 4,
});

/** The probabilities that a mask has two sides, or random links. Otherwise all links are open. */
const SIDES_PPM = 350_000;
const LINKS_PPM = 250_000;
/** The probability that a round has a quota of deliveries, which is below `QUOTA`. */
const QUOTA_PPM = 750_000;
const QUOTA = 7;

const FIRST = ['oldest', 'any', 'newest'] as const;

export class Rounds implements Strategy {
  readonly name = 'rounds';
  readonly order = 'untimed';
  readonly draw = valueOf;
  /** Rounds that have begun. */
  begun = 0;
  /** The present round has every link open and no quota. */
  isUnhindered = false;
  private readonly rng: Rng;
  private readonly most: number;
  /** Which message is first: the oldest, any, or the newest. */
  private readonly first: 'oldest' | 'any' | 'newest';
  private nodes = 0;
  /** By from * nodes + to: 1 while the link is open. */
  private open = new Uint8Array(0);
  /** The deliveries left in this round. */
  private quota = 0;

  /** The run ends after `most` rounds. */
  constructor(seed: number, most = Infinity) {
    this.rng = new Rng(seed);
    this.most = most;
    this.first = FIRST[this.rng.below(FIRST.length)] as Rounds['first'];
  }

  begin({ nodes }: RunInfo): void {
    this.nodes = nodes;
    this.open = new Uint8Array(nodes * nodes);
  }

  choose(enabled: Enabled): number {
    if (this.quota > 0) {
      this.quota--;
      const delivery = this.openDelivery(enabled);
      if (delivery >= 0) return delivery;
    }
    if (this.begun === this.most) return -1;
    this.begun++;
    this.drawMask();
    this.quota = this.rng.happens(QUOTA_PPM) ? this.rng.below(QUOTA) : Infinity;
    this.isUnhindered = this.quota === Infinity && this.open.every((link) => link === 1);
    const action = weighted(enabled, actions, this.rng);
    return action < 0 ? this.rng.below(enabled.count) : action;
  }

  /** A delivery over an open link, or -1. */
  private openDelivery(enabled: Enabled): number {
    const count = enabled.ends[ChoiceClass.deliver] as number;
    if (count === 0) return -1;
    const first = this.first === 'any' ? this.rng.below(count) : 0;
    for (let i = 0; i < count; i++) {
      let at = first + i < count ? first + i : first + i - count;
      if (this.first === 'newest') at = count - 1 - at;
      if (this.passes(enabled.delivery(at))) return at;
    }
    return -1;
  }

  /** Masks do not apply to disk writes or client traffic. */
  private passes({ from, actor }: PendingEvent): boolean {
    const { nodes } = this;
    if (from < 0 || from >= nodes || actor >= nodes) return true;
    return this.open[from * nodes + actor] === 1;
  }

  private drawMask(): void {
    const { rng, nodes, open } = this;
    const ticket = rng.below(1_000_000);
    if (ticket >= SIDES_PPM + LINKS_PPM) {
      open.fill(1);
      return;
    }
    const sides = rng.bits();
    for (let from = 0; from < nodes; from++) {
      for (let to = 0; to < nodes; to++) {
        // Beyond 32 nodes the bits repeat, which still gives two sides.
        const together = (((sides >> (from & 31)) ^ (sides >> (to & 31))) & 1) === 0;
        open[from * nodes + to] = ticket < SIDES_PPM ? Number(together) : rng.below(2);
      }
    }
  }
}

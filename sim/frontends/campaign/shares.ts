/** Stride scheduling, in which a holder that recently found something new gets more batches. */

/** The largest factor by which a reward can increase a share. */
const MAX_BOOST = 4;
/** The factor by which a reward decays with each batch. */
const DECAY = 0.875;

export class Share {
  private heat = 0;
  private pass = 0;

  /** Picks the holder with the fewest batches relative to its share. The first one wins ties. */
  static next<Holder extends { readonly share: Share }>(all: readonly Holder[]): Holder {
    const next = all.reduce((best, one) => (one.share.pass < best.share.pass ? one : best));
    const { share } = next;
    share.pass += 1 / (1 + (MAX_BOOST - 1) * share.heat);
    return next;
  }

  /** `novelty` is between 0 and 1. */
  reward(novelty: number): void {
    this.heat = Math.max(novelty, this.heat * DECAY);
  }
}

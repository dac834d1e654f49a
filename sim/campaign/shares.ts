/** Who is next: stride scheduling, in which what lately brought news takes shorter steps. */

/** The most rewarded get so many times the turns of those who bring nothing. */
const MOST_FAVOUR = 4;
/** What is left of a reward after each further batch. */
const MEMORY = 0.875;

export class Share {
  private readonly weight: number;
  private heat = 0;
  private pass = 0;

  constructor(weight: number) {
    this.weight = weight;
  }

  /** Gives a turn to the one that has had least for its weight; of equals, to the first. */
  static next<Holder extends { readonly share: Share }>(all: readonly Holder[]): Holder {
    const next = all.reduce((best, one) => (one.share.pass < best.share.pass ? one : best));
    const { share } = next;
    share.pass += 1 / (share.weight * (1 + (MOST_FAVOUR - 1) * share.heat));
    return next;
  }

  /** `novelty`: 0 to 1. */
  reward(novelty: number): void {
    this.heat = Math.max(novelty, this.heat * MEMORY);
  }
}

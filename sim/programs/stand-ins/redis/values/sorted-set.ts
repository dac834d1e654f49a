/** A sorted set, ordered by score and then by member. It is stored as a map and a sorted array. */
export interface Scored {
  readonly member: string;
  readonly score: number;
}

export class SortedSet {
  private readonly scores = new Map<string, number>();
  readonly ordered: Scored[] = [];

  get size(): number {
    return this.ordered.length;
  }

  score(member: string): number | undefined {
    return this.scores.get(member);
  }

  copy(): SortedSet {
    const copy = new SortedSet();
    for (const { member, score } of this.ordered) copy.scores.set(member, score);
    copy.ordered.push(...this.ordered);
    return copy;
  }

  /** Returns whether the member is new. */
  put(member: string, score: number): boolean {
    const before = this.scores.get(member);
    if (before === score) return false;
    if (before !== undefined) this.ordered.splice(this.position(before, member), 1);
    this.scores.set(member, score);
    this.ordered.splice(this.position(score, member), 0, { member, score });
    return before === undefined;
  }

  delete(member: string): boolean {
    const score = this.scores.get(member);
    if (score === undefined) return false;
    this.ordered.splice(this.position(score, member), 1);
    return this.scores.delete(member);
  }

  rank(member: string): number | undefined {
    const score = this.scores.get(member);
    return score === undefined ? undefined : this.position(score, member);
  }

  /** The number of members that sort before this score and member. */
  private position(score: number, member: string): number {
    return this.countWhile(
      (entry) => entry.score < score || (entry.score === score && entry.member < member),
    );
  }

  /**
   * Binary search for the length of the prefix that satisfies `holds`. No later member may satisfy
   * it.
   */
  countWhile(holds: (entry: Scored) => boolean): number {
    let low = 0;
    let high = this.ordered.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      const entry = this.ordered[middle];
      if (entry !== undefined && holds(entry)) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

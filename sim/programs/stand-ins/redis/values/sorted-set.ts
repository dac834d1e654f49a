/** Members in the order of their scores, then of their bytes: a map beside a sorted array. */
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

  /** Says whether the member is new. */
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

  /** How many members stand before this place. */
  private position(score: number, member: string): number {
    return this.countWhile(
      (entry) => entry.score < score || (entry.score === score && entry.member < member),
    );
  }

  /** The length of the part at the start for which this holds; it must hold for no later member. */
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

/** Keeps the beginning and the end of a list that may grow without bound. */

export class Ends<Item> {
  readonly first: Item[] = [];
  /** How many items lay between `first` and `last`. */
  omitted = 0;
  private readonly room: number;
  private readonly sizeOf: (item: Item) => number;
  private firstSize = 0;
  private lastSize = 0;
  /** Those before `oldest` are omitted. They are removed in batches, which is cheaper. */
  private later: Item[] = [];
  private oldest = 0;

  /** `room`: the total size of the items at each end. */
  constructor(room: number, sizeOf: (item: Item) => number) {
    this.room = room;
    this.sizeOf = sizeOf;
  }

  add(item: Item): void {
    const size = this.sizeOf(item);
    this.firstSize += size;
    if (this.firstSize <= this.room) {
      this.first.push(item);
      return;
    }
    this.later.push(item);
    this.lastSize += size;
    while (this.lastSize > this.room) {
      this.lastSize -= this.sizeOf(this.later[this.oldest++] as Item);
      this.omitted++;
    }
    if (2 * this.oldest > this.later.length) {
      this.later = this.last;
      this.oldest = 0;
    }
  }

  get last(): Item[] {
    return this.later.slice(this.oldest);
  }
}

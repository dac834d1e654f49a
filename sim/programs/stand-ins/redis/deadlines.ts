/** A binary heap of keys, ordered by the time at which they expire. */

export interface Deadline {
  readonly at: number;
  readonly key: string;
}

export class Deadlines {
  private readonly heap: Deadline[] = [];

  get size(): number {
    return this.heap.length;
  }

  get first(): Deadline | undefined {
    return this.heap[0];
  }

  add(deadline: Deadline): void {
    const { heap } = this;
    let place = heap.length;
    while (place > 0) {
      const above = (place - 1) >> 1;
      const parent = heap[above] as Deadline;
      if (parent.at <= deadline.at) break;
      heap[place] = parent;
      place = above;
    }
    heap[place] = deadline;
  }

  removeFirst(): void {
    const { heap } = this;
    const last = heap.pop();
    if (last === undefined || heap.length === 0) return;
    let place = 0;
    for (;;) {
      let below = 2 * place + 1;
      if ((heap[below + 1]?.at ?? Infinity) < (heap[below]?.at ?? Infinity)) below += 1;
      const child = heap[below];
      if (child === undefined || child.at >= last.at) break;
      heap[place] = child;
      place = below;
    }
    heap[place] = last;
  }
}

/**
 * The tree of known steps. A process or a server is a function of its inputs, so runs with a common
 * prefix share their steps, and the program runs only for a step that is not known.
 */
export class Step<Data> {
  readonly data: Data;
  /** Null for the root, which is the state before the first input. */
  readonly before: Step<Data> | null;
  readonly number: number;
  /** The steps that have followed it, in all runs so far. Any may be forgotten. */
  next: Step<Data>[] = [];
  /** Two hashes of all inputs up to here, computed on demand. */
  lanes: readonly [number, number] | null = null;

  constructor(data: Data, before: Step<Data> | null = null) {
    this.data = data;
    this.before = before;
    this.number = before === null ? 0 : before.number + 1;
  }
  add(data: Data): Step<Data> {
    const step = new Step(data, this);
    // Most steps have one successor, and `push` would reserve room for 17.
    if (this.next.length === 0) this.next = [step];
    else this.next.push(step);
    return step;
  }
}

/** The nearest step up to `last` that is ready, or else the root; and the steps after it. */
export function wayTo<Data>(last: Step<Data>, isReady?: (step: Step<Data>) => boolean) {
  const missed: Step<Data>[] = [];
  let from = last;
  for (; from.before !== null && isReady?.(from) !== true; from = from.before) missed.push(from);
  return { from, missed: missed.reverse() };
}

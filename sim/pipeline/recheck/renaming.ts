/**
 * A saved step names a timer after its function, and a message after its type. If such a name
 * occurs in none of today's runs, this tries the node's other timers or the link's other messages.
 * A wrong guess accuses nothing, because it only chooses among events that can happen.
 */

/** Today's name for each saved one. */
export type NewNames = ReadonlyMap<string, string>;

/** A step whose event was not pending. */
export interface Miss {
  /** The event as the step names it. */
  readonly event: string;
  /** The name of its timer or message. */
  readonly type: string;
  /** The names that were pending in its place, and that no step has. */
  readonly others: readonly string[];
}

/** Each takes a run, and adds one name. */
const MOST_GUESSES = 16;

/** What the runs near one schedule have learned about its names. */
export class Renaming {
  /** The names of the timers and messages that have been pending in any run. */
  readonly seen = new Set<string>();
  private readonly untried: NewNames[] = [];
  private guesses = 0;
  /** The run that has followed most steps. */
  private closest: { readonly names: NewNames; readonly misses: readonly Miss[] } | undefined;

  get hasGuess(): boolean {
    return this.untried.length > 0 && this.guesses < MOST_GUESSES;
  }

  /** The first saved event that even the closest run has lacked. */
  get missedEvent(): string | undefined {
    return this.closest?.misses[0]?.event;
  }

  /** The names for the next run: a guess, or else the best so far. */
  next(): NewNames {
    if (!this.hasGuess) {
      const best = [...(this.closest?.names ?? [])];
      return new Map(best.filter(([saved]) => !this.seen.has(saved)));
    }
    this.guesses++;
    return this.untried.pop() as NewNames;
  }

  /** Takes a run that has reached the end of its steps. */
  note(names: NewNames, misses: readonly Miss[]): void {
    if (misses.length < (this.closest?.misses.length ?? Infinity)) this.closest = { names, misses };
  }

  /** Adds guesses for the first miss that a new name could explain. */
  guessFrom(names: NewNames, misses: readonly Miss[]): void {
    const miss = misses.find(({ type, others }) => others.length > 0 && !this.seen.has(type));
    if (miss === undefined) return;
    for (const other of miss.others) this.untried.push(new Map(names).set(miss.type, other));
  }
}

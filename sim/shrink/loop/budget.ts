/** Counts what the candidates of a shrink cost, says when to stop, and tries them in order. */
import type { Work } from '../../engine/index.ts';
import { Patience } from './patience.ts';
import type { Slots, Verdicts } from './verdicts.ts';

export interface Limits {
  /** The work that all candidates together may do. */
  readonly budget: number;
  /** Polled before each candidate. True ends the shrink with the best run so far. */
  readonly interrupted: () => boolean;
  /** Shared with the threads that make the same shrink. */
  readonly verdicts?: Verdicts | undefined;
}

/**
 * Tries the candidate of an item. A thread may call it ahead of time or not at all, so it changes
 * only the counters unless `keepsFailure` has returned true.
 */
type Probe<Item, Result> = (item: Item) => Work<Result | null>;

/** A pass gets at least this many candidates after each gain, however costly they are. */
export const LEAST_TRIES = 12;

/** How many candidates ahead threads may work. */
const WINDOW = 64;

export class Budget {
  /** Candidates tried. */
  replays = 0;
  work = 0;
  /** The work at which the shrink ends. */
  limit: number;
  /** That of the current pass, and what the pass may do without a gain. */
  readonly patience = new Patience(this, LEAST_TRIES);
  mostInVain = Infinity;
  readonly interrupted: () => boolean;
  private readonly verdicts: Verdicts | undefined;
  /** The candidates that have had the violation. */
  private failures = 0;
  private isAhead = false;

  constructor({ budget, interrupted, verdicts }: Limits) {
    this.limit = budget;
    this.interrupted = interrupted;
    this.verdicts = verdicts;
  }

  /** True if the budget is spent, the shrink was interrupted, or the current pass must give way. */
  get isOver(): boolean {
    return this.work >= this.limit || this.isInVain || this.interrupted();
  }

  get isInVain(): boolean {
    return this.patience.inVain > this.mostInVain;
  }

  /** The first item whose probe has a result, or null if there is none before `isOver`. */
  *first<Item, Result>(
    items: Iterable<Item>,
    probe: Probe<Item, Result>,
    isOver = (): boolean => this.isOver,
  ): Work<{ readonly item: Item; readonly result: Result } | null> {
    for (const [item, attempt] of this.queued(items, probe)) {
      if (isOver()) break;
      const result = yield* attempt();
      if (result !== null) return { item, result };
    }
    return null;
  }

  /** Yields each item with its probe, which threads share. The caller may skip it, or stop. */
  *queued<Item, Result>(
    items: Iterable<Item>,
    probe: Probe<Item, Result>,
  ): Generator<readonly [Item, () => Work<Result | null>], void> {
    const { verdicts } = this;
    const rest = items[Symbol.iterator]();
    for (let window: Item[] = []; ;) {
      while (window.length < (verdicts === undefined ? 1 : WINDOW)) {
        const next = rest.next();
        if (next.done === true) break;
        window.push(next.value);
      }
      if (window.length === 0) return;
      const slots = verdicts?.reserve(window.length, this.work);
      const probeAt = (index: number) => probe(window[index] as Item);
      let done = 0;
      // A failure may change what the later probes play, so these then get new slots.
      for (const { failures } = this; done < window.length && this.failures === failures; done++) {
        const due = done;
        // Once the budget is spent, a probe plays less than it did ahead of time.
        const attempt = () =>
          slots && this.work < this.limit ? this.share(slots, due, probeAt) : probeAt(due);
        yield [window[due] as Item, attempt];
      }
      window = window.slice(done);
    }
  }

  /** Call it if a candidate has the violation. If it returns false, treat the run as a pass. */
  protected keepsFailure(): boolean {
    this.failures++;
    return !this.isAhead;
  }

  /** `probe(due)`. While another thread has that candidate, this one tries later ones. */
  private *share<Result>(
    slots: Slots,
    due: number,
    probe: Probe<number, Result>,
  ): Work<Result | null> {
    const { replays, work, failures } = this;
    for (;;) {
      const known = slots.costOfPass(due);
      this.replays = replays + (known?.replays ?? 0);
      this.work = work + (known?.work ?? 0);
      this.failures = failures;
      if (known !== null) return null;
      const index = this.interrupted() ? due : slots.take(due);
      this.isAhead = index !== due;
      try {
        const result = yield* probe(index);
        const cost = { replays: this.replays - replays, work: this.work - work };
        slots.publish(index, this.failures === failures ? cost : null);
        if (index === due) return result;
      } catch (error) {
        // A later candidate's error counts only if the shrink reaches that candidate.
        if (index === due) throw error;
        slots.publish(index, null);
      } finally {
        this.isAhead = false;
      }
    }
  }
}

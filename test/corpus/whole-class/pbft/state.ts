/** Holds a replica's view, log and requests, stores them, and executes what is committed. */
import type { NewView, Options, Request, Slot } from './types.ts';

export class State {
  /** The view that the replica is in or, while `changingView`, the one that it asks for. */
  view: number;
  changingView: boolean;
  /** The message that began the last view entered, kept for replicas that missed it. */
  newView: NewView | null;
  readonly log: Map<number, Slot>;
  /** Requests that are not executed yet, oldest first. */
  readonly pending: Set<Request>;
  /** Executed requests in order, without nulls and repeats. A restart rebuilds it from the log. */
  readonly executed: Request[] = [];
  lastExecuted = 0;
  private readonly options: Options;

  constructor(options: Options) {
    const stored = structuredClone(options.storage.load());
    this.options = options;
    this.view = stored?.view ?? 0;
    this.changingView = stored?.changingView ?? false;
    this.newView = stored?.newView ?? null;
    this.log = new Map(stored?.slots.map((slot) => [slot.sequence, slot]));
    this.pending = new Set(stored?.pending);
  }

  get slots(): Slot[] {
    return [...this.log.values()];
  }

  /** Returns a slot, which is empty on first use. */
  slotAt(sequence: number): Slot {
    const slot: Slot = this.log.get(sequence) ?? {
      sequence,
      prePrepare: null,
      prepares: [],
      commits: [],
      prepared: null,
      committed: null,
    };
    this.log.set(sequence, slot);
    return slot;
  }

  /** Drops the votes of the view before. Certificates stay, since later views must honour them. */
  moveTo(view: number): void {
    this.view = view;
    for (const slot of this.log.values()) {
      slot.prePrepare = null;
      slot.prepares = [];
      slot.commits = [];
    }
  }

  /** Executes up to the first gap. It skips repeats, since a request can get two slots. */
  executeCommitted(): void {
    for (;;) {
      const committed = this.log.get(this.lastExecuted + 1)?.committed;
      if (!committed) return;
      this.lastExecuted++;
      const { request } = committed;
      if (request === null || this.executed.includes(request)) continue;
      this.pending.delete(request);
      this.executed.push(request);
      this.options.execute?.(request, this.lastExecuted);
    }
  }

  /** Saves a copy, so that a store in memory does not see later changes. */
  store(): void {
    const { view, changingView, newView, slots } = this;
    const pending = [...this.pending];
    this.options.storage.save(structuredClone({ view, changingView, newView, slots, pending }));
  }
}

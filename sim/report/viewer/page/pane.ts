/** One trace on the page, with its cursor and visible rows. A comparison shows two panes. */
import { computed, effect, signal, type Signal } from '@preact/signals';
import { nameOf, type ClusterState, type TraceEvent } from '../../../trace/index.ts';
import { Effects, whyViolated, type Why } from '../model/causes.ts';
import { lanesOf } from '../model/lanes.ts';
import { Fields } from '../model/query/fields.ts';
import type { Refusal } from '../model/query/search.ts';
import { States } from '../model/states.ts';
import type { Store } from '../model/store.ts';

/** The text of the event filter. Like `unrelatedEvents`, it applies to both panes. */
export const filterText = signal('');
/** Whether events that did not lead to the violation are shown (0), dimmed (1) or hidden (2). */
export const unrelatedEvents = signal<0 | 1 | 2>(0);

export class TracePane {
  readonly name: string;
  readonly store: Store;
  readonly states: States;
  readonly fields: Fields;
  /** The warning for a damaged or truncated file. */
  readonly problem: string | null;
  /** The index of the event at the cursor, or `store.first - 1` for the initial state. */
  readonly step: Signal<number>;
  /** The index of the last visible event. A lesson raises it to reveal the run step by step. */
  readonly horizon = signal(Infinity);
  /** How many events have been scanned. */
  readonly scanned: Signal<number>;
  readonly isScanned = computed(() => this.scanned.value >= this.store.count);
  /** The effects of the events scanned so far. */
  readonly effects = computed((): Effects => {
    void this.scanned.value;
    return new Effects(this.store);
  });
  /** The actors that have a lane. */
  readonly lanes = computed((): readonly number[] => {
    void this.isScanned.value;
    return lanesOf(this.store);
  });
  /** The causal chain that leads to the violation, once the trace is scanned. */
  readonly why: Signal<Why | null> = signal(null);
  /** Tests whether an event is missing from the other trace. Null if only one trace is open. */
  readonly isOnlyHere: Signal<((index: number) => boolean) | null> = signal(null);
  /** The index of the row at the top of the window. */
  readonly top = signal(0);
  /** How many rows fit in the window. */
  readonly visibleRowCount = signal(20);

  /** Whether a lesson still hides events after the horizon. */
  readonly hasHiddenEvents = computed(() => this.horizon.value < this.store.count - 1);

  /** The latest answer to a filter, which stays while the next is searched for. */
  readonly filtered = signal<{ text: string; found: Int32Array | Refusal } | null>(null);
  readonly isSearching = computed(
    () => filterText.value.trim() !== '' && this.filtered.value?.text !== filterText.value,
  );
  readonly filterProblems = computed((): readonly string[] => {
    const found = this.filtered.value?.found;
    return found !== undefined && 'problems' in found ? found.problems : [];
  });

  /** The event index of each row, or null if no event is filtered out. */
  readonly rows = computed((): Int32Array | null => {
    if (this.hasHiddenEvents.value) return null;
    const chain = unrelatedEvents.value === 2 ? (this.why.value?.chain ?? null) : null;
    const found = this.filtered.value?.found ?? null;
    const shown = found !== null && 'problems' in found ? new Int32Array() : found;
    if (chain === null) return shown;
    const among = shown === null ? null : new Set(shown);
    return Int32Array.from(among === null ? chain : chain.filter((index) => among.has(index)));
  });

  readonly rowCount = computed(() => this.rows.value?.length ?? this.end - this.store.first);

  /** The states of all nodes after the event at the cursor. */
  readonly cluster = computed((): ClusterState => this.states.at(this.step.value));

  constructor(name: string, store: Store, problem: string | null) {
    this.name = name;
    this.store = store;
    this.problem = problem;
    this.states = new States(store);
    this.fields = new Fields(store);
    const { violation } = store;
    this.step = signal(Math.min(violation?.event ?? store.first, store.count - 1));
    this.scanned = signal(store.scanned);
    effect(() => this.scrollToCursor());
    effect(() => {
      if (this.isScanned.value && violation !== null)
        this.why.value = whyViolated(store, violation);
    });
  }

  /** One more than the last event that may be seen. */
  private get end(): number {
    return Math.min(this.store.count, this.horizon.value + 1);
  }

  /** The event at the cursor; null before the first. */
  get event(): TraceEvent | null {
    const index = this.step.value;
    return index >= this.store.first && index < this.store.count ? this.store.event(index) : null;
  }

  eventOf(row: number): number {
    return this.rows.value?.[row] ?? row + this.store.first;
  }

  /** The row of an event, or of the nearest one before it that is shown. */
  rowOf(index: number): number {
    const rows = this.rows.value;
    if (rows === null) return index - this.store.first;
    let low = 0;
    let high = rows.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((rows[middle] as number) <= index) low = middle + 1;
      else high = middle;
    }
    return low - 1;
  }

  /** When the cursor leaves the window, scrolls to leave more room in the direction of travel. */
  private scrollToCursor(): void {
    const row = this.rowOf(this.step.value);
    const room = this.visibleRowCount.value;
    const most = Math.max(0, this.rowCount.value - room + 1);
    const top = this.top.peek();
    if (row >= Math.min(top + 1, most) && row < top + room - 2) return;
    const above = row > top ? room / 3 : (room * 2) / 3;
    this.top.value = Math.max(0, Math.min(most, Math.round(row - above)));
  }

  nameOf(actor: number): string {
    return nameOf(this.store.header, actor);
  }

  /** Moves the cursor to a stored event. It can pass the horizon only one step at a time. */
  go(index: number): void {
    const { first, count } = this.store;
    const last = Math.min(count - 1, this.horizon.peek() + 1);
    const step = Math.max(first - 1, Math.min(last, index));
    this.horizon.value = Math.max(this.horizon.peek(), step);
    this.step.value = step;
  }
}

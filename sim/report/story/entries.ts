/** Tracks log entries: which were decided, and which a node has dropped. */
import type { Command, LogView, Observation } from '../../engine/index.ts';

/** An entry of some node's log. */
export interface Entry {
  readonly index: number;
  readonly term: number;
  /** The client request in the entry, if the log exposes one. */
  readonly request: Logged | null;
}

/** A contiguous range of positions that a node was the first to see decided. */
export interface Decided {
  readonly from: number;
  readonly to: number;
  /** The ids of the client requests in the range, or null if the log does not expose them. */
  readonly requests: readonly string[] | null;
}

/** The changes in one node's log since it was last observed. */
export interface Found {
  readonly decided: readonly Decided[];
  /** The entries that the node no longer has. */
  readonly lost: readonly Entry[];
}

/** This many entries of each log are remembered, so that dropped ones can be described. */
const MAX_REMEMBERED = 2048;

export class Entries {
  /** Each node's entries when it was last observed. */
  private readonly logs: Entry[][];
  private readonly lasts: number[];
  /** Each node's decided index when it was last observed. */
  private readonly known: number[];
  /** For each position, the entries decided there. More than one means a bug. */
  private readonly decidedAt = new Map<number, readonly Entry[]>();
  /** For each request in a dropped entry, the position where a retry was decided, or null. */
  readonly dropped = new Map<string, number | null>();
  /** Dropped entries by position and term. True if the entry was decided anyway. */
  private readonly left = new Map<string, boolean>();
  /** The highest position that any node has seen decided. */
  decided = 0;

  constructor(nodes: number) {
    this.logs = Array.from({ length: nodes }, () => []);
    this.lasts = Array.from({ length: nodes }, () => 0);
    this.known = Array.from({ length: nodes }, () => 0);
  }

  /** Observes a node after an event. */
  see(node: number, { log, decided }: Observation): Found {
    const known = this.known[node] as number;
    this.known[node] = decided;
    if (log === null) {
      const from = this.decided + 1;
      this.decided = Math.max(this.decided, decided);
      const isNew = decided >= from;
      const fresh = isNew ? [{ from, to: decided, requests: null }] : [];
      return { lost: [], decided: fresh };
    }
    const before = this.lasts[node] as number;
    this.lasts[node] = log.lastIndex;
    const hasInstalled = log.firstIndex > before + 1;
    const lost = this.follow(node, log);
    // Restart after the snapshot, because the remembered entries must be contiguous.
    if (hasInstalled) this.logs[node] = entriesOf(log, log.firstIndex);
    const fresh = decided > known ? this.learn(node, log, known + 1, decided) : [];
    this.decided = Math.max(this.decided, decided);
    return { lost, decided: fresh };
  }

  /** Counts the entries from index `from` on that are known not to have been decided. */
  undecidedIn(log: LogView, from: number): number {
    const first = Math.max(from, log.firstIndex);
    return entriesOf(log, first).filter((entry) => this.isUndecided(entry)).length;
  }

  /** The node's disk was wiped. */
  forget(node: number): void {
    this.logs[node] = [];
    this.lasts[node] = 0;
  }

  wasDecided({ index, term }: Entry): boolean {
    return this.decidedAt.get(index)?.some((one) => one.term === term) === true;
  }

  /** Whether its position is decided, but too old to tell with which entry. */
  isForgotten({ index }: Entry): boolean {
    return index <= this.decided - 2 * MAX_REMEMBERED && !this.decidedAt.has(index);
  }

  isUndecided(entry: Entry): boolean {
    return !this.wasDecided(entry) && !this.isForgotten(entry);
  }

  /**
   * Records that a node dropped undecided entries, and checks whether their requests were decided
   * elsewhere. If they `followForgotten` ones, a retry may be at a forgotten position.
   */
  drop(entries: readonly Entry[], followForgotten: boolean): void {
    for (const entry of entries)
      if (!this.left.has(keyOf(entry))) this.left.set(keyOf(entry), false);
    if (followForgotten) return;
    for (const { request } of entries) {
      if (request === null || this.dropped.has(idOf(request))) continue;
      this.dropped.set(idOf(request), this.find(idOf(request)));
    }
  }

  /** Whether any of these dropped entries was later decided from another node's copy. */
  wereSaved(entries: readonly Entry[]): boolean {
    return entries.some((entry) => this.left.get(keyOf(entry)) === true);
  }

  get hasSavedAny(): boolean {
    return [...this.left.values()].includes(true);
  }

  private follow(node: number, log: LogView): Entry[] {
    const known = this.logs[node] as Entry[];
    let keep = known.length;
    // Search from the end: if two entries have the same index and term, all earlier ones match too.
    while (keep > 0) {
      const last = known[keep - 1] as Entry;
      // Compacted entries are not lost.
      if (last.index < log.firstIndex || hasEntry(log, last)) break;
      keep--;
    }
    const lost = keep < known.length ? known.splice(keep) : [];
    const from = Math.max(
      log.firstIndex,
      (known.at(-1)?.index ?? log.lastIndex - MAX_REMEMBERED) + 1,
    );
    for (let i = from; i <= log.lastIndex; i++) known.push(entryAt(log, i));
    if (known.length > 2 * MAX_REMEMBERED) known.splice(0, known.length - MAX_REMEMBERED);
    return lost;
  }

  /** Returns the positions in from..to that no node had seen decided before. */
  private learn(node: number, log: LogView, from: number, to: number): Decided[] {
    const runs: Decided[] = [];
    // A node can decide and compact entries in a single event. Those it had before are remembered.
    const hidden = Math.max(from, this.decided + 1);
    const known = hidden < log.firstIndex ? (this.logs[node] as Entry[]) : [];
    const compacted = known.filter(({ index }) => index >= hidden && index < log.firstIndex);
    const isKnown = hidden + compacted.length >= log.firstIndex;
    if (!isKnown) runs.push({ from: hidden, to: log.firstIndex - 1, requests: null });
    const first = Math.max(from, log.firstIndex, this.decided - 2 * MAX_REMEMBERED + 1);
    for (const entry of [...(isKnown ? compacted : []), ...entriesOf(log, first, to)]) {
      const i = entry.index;
      if (this.wasDecided(entry)) continue;
      this.decide(entry);
      const requests = !('at' in log) ? null : entry.request === null ? [] : [idOf(entry.request)];
      const last = runs.at(-1);
      if (last === undefined || last.to !== i - 1) runs.push({ from: i, to: i, requests });
      else runs[runs.length - 1] = { ...last, to: i, requests: both(last.requests, requests) };
    }
    return runs;
  }

  private decide(entry: Entry): void {
    const { index, request } = entry;
    if (this.left.size > 0 && this.left.has(keyOf(entry))) this.left.set(keyOf(entry), true);
    this.decidedAt.set(index, this.decidedAt.get(index)?.concat(entry) ?? [entry]);
    this.decidedAt.delete(index - 2 * MAX_REMEMBERED);
    if (request !== null && this.dropped.size > 0 && this.dropped.get(idOf(request)) === null) {
      this.dropped.set(idOf(request), index);
    }
  }

  private find(id: string): number | null {
    const entries = [...this.decidedAt.values()].flat();
    return (
      entries.findLast(({ request }) => request !== null && idOf(request) === id)?.index ?? null
    );
  }
}

/** Beyond the end of a user's log, `termAt` may return anything, or throw. */
export function hasEntry(log: LogView, { index, term }: Entry): boolean {
  return index <= log.lastIndex && log.termAt(index) === term;
}

export const idOf = ({ client, sequence }: Pick<Logged, 'client' | 'sequence'>): string =>
  `${client}/${sequence}`;

function entriesOf(log: LogView, from: number, to = Infinity): Entry[] {
  const entries: Entry[] = [];
  for (let i = from; i <= Math.min(to, log.lastIndex); i++) entries.push(entryAt(log, i));
  return entries;
}

function keyOf({ index, term }: Entry): string {
  return `${index}/${term}`;
}

/** Concatenates two lists. Null if either is unknown. */
function both(
  some: readonly string[] | null,
  more: readonly string[] | null,
): readonly string[] | null {
  return some === null || more === null ? null : [...some, ...more];
}

/** Reads an entry. Logs from `protocols/common/log.ts` also expose its request. */
function entryAt(log: LogView, index: number): Entry {
  const term = log.termAt(index);
  const { at } = log as { at?: (index: number) => unknown };
  const entry = typeof at === 'function' ? at.call(log, index) : undefined;
  const { request } = (entry ?? {}) as { request?: Partial<Logged> | null };
  return { index, term, request: request?.command === undefined ? null : (request as Logged) };
}

interface Logged {
  readonly client: string;
  readonly sequence: number;
  readonly command: Command;
}

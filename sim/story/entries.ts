/** What became of entries: which were decided, which a node had and has no longer. */
import { describeCommand, type Command, type LogView, type Observation } from '../engine/index.ts';

/** An entry of some node's log. */
export interface Entry {
  readonly index: number;
  readonly term: number;
  /** Who asked for it and what, if a client did and the log shows it. */
  readonly request: { readonly id: string; readonly words: string } | null;
}

/** Positions, without a gap, that a node was the first of all to know to be decided. */
export interface Decided {
  readonly from: number;
  readonly to: number;
  /** What clients asked for there, by id; null when the log does not show it. */
  readonly requests: readonly string[] | null;
}

/** What one look at a node has found. */
export interface Found {
  readonly decided: readonly Decided[];
  /** What it had before and has no longer. */
  readonly lost: readonly Entry[];
  /** The last entry of a snapshot that it was given instead of entries; 0: none. */
  readonly snapshot: number;
}

/** So many entries of a log are remembered, in order to know them when they are gone. */
const REMEMBERED = 2048;

export class Entries {
  /** What each node was last seen to have. */
  private readonly logs: Entry[][];
  private readonly lasts: number[];
  /** Up to where each node was last seen to know. */
  private readonly known: number[];
  /** By position: the terms of entries that some node knew to be decided; one, if all is well. */
  private readonly decidedTerms = new Map<number, readonly number[]>();
  /** Requests in dropped entries, and where they were decided after all, or null. */
  readonly dropped = new Map<string, number | null>();
  /** Dropped entries, by position and term; true for those that were decided all the same. */
  private readonly left = new Map<string, boolean>();
  /** Every position up to here is decided, as far as anybody knew. */
  decided = 0;

  constructor(nodes: number) {
    this.logs = Array.from({ length: nodes }, () => []);
    this.lasts = Array.from({ length: nodes }, () => 0);
    this.known = Array.from({ length: nodes }, () => 0);
  }

  /** Looks at a node after an event. */
  see(node: number, { log, decided }: Observation): Found {
    const known = this.known[node] as number;
    this.known[node] = decided;
    if (log === null) {
      const from = this.decided + 1;
      this.decided = Math.max(this.decided, decided);
      const isNew = decided >= from;
      const fresh = isNew ? [{ from, to: decided, requests: null }] : [];
      return { lost: [], snapshot: 0, decided: fresh };
    }
    const before = this.lasts[node] as number;
    this.lasts[node] = log.lastIndex;
    const snapshot = log.firstIndex > before + 1 ? log.firstIndex - 1 : 0;
    const lost = this.follow(node, log);
    // Further on in the log, entries follow without a gap.
    if (snapshot > 0) this.logs[node] = entriesOf(log, log.firstIndex);
    const fresh = decided > known ? this.learn(log, known + 1, decided) : [];
    this.decided = Math.max(this.decided, decided);
    return { lost, snapshot, decided: fresh };
  }

  /** How many entries of a log at from.. nobody knows to be decided. */
  undecidedIn(log: LogView, from: number): number {
    const first = Math.max(from, log.firstIndex);
    return entriesOf(log, first).filter((entry) => !this.wasDecided(entry)).length;
  }

  /** The disk is gone, and the node's log with it. */
  forget(node: number): void {
    this.logs[node] = [];
    this.lasts[node] = 0;
  }

  wasDecided({ index, term }: Entry): boolean {
    return this.decidedTerms.get(index)?.includes(term) === true;
  }

  /** Notes that a node has dropped entries that were not decided, and looks for their requests. */
  drop(entries: readonly Entry[], logs: readonly (LogView | null)[]): void {
    for (const entry of entries)
      if (!this.left.has(keyOf(entry))) this.left.set(keyOf(entry), false);
    for (const { request } of entries) {
      if (request === null || this.dropped.has(request.id)) continue;
      this.dropped.set(request.id, this.find(request.id, logs));
    }
  }

  /** Whether any of these, which one node has dropped, was decided later: another node had it. */
  wereSaved(entries: readonly Entry[]): boolean {
    return entries.some((entry) => this.left.get(keyOf(entry)) === true);
  }

  private follow(node: number, log: LogView): Entry[] {
    const known = this.logs[node] as Entry[];
    let keep = known.length;
    // Entries that agree in index and term agree in all before them: look from the end.
    while (keep > 0 && log.termAt((known[keep - 1] as Entry).index) !== known[keep - 1]?.term) {
      // What a snapshot has swallowed is not lost.
      if ((known[keep - 1] as Entry).index < log.firstIndex) break;
      keep--;
    }
    const lost = known.splice(keep);
    const from = Math.max(log.firstIndex, (known.at(-1)?.index ?? log.lastIndex - REMEMBERED) + 1);
    known.push(...entriesOf(log, from));
    if (known.length > 2 * REMEMBERED) known.splice(0, known.length - REMEMBERED);
    return lost;
  }

  /** What of the positions from..to nobody knew to be decided before. */
  private learn(log: LogView, from: number, to: number): Decided[] {
    const runs: Decided[] = [];
    // A snapshot has swallowed what a node decided and compacted in one event.
    const hidden = Math.max(from, this.decided + 1);
    if (hidden < log.firstIndex)
      runs.push({ from: hidden, to: log.firstIndex - 1, requests: null });
    const first = Math.max(from, log.firstIndex, this.decided - 2 * REMEMBERED + 1);
    for (let i = first; i <= Math.min(to, log.lastIndex); i++) {
      const entry = entryAt(log, i);
      if (this.wasDecided(entry)) continue;
      this.decide(entry);
      const requests = !('at' in log) ? null : entry.request === null ? [] : [entry.request.id];
      const last = runs.at(-1);
      if (last === undefined || last.to !== i - 1) runs.push({ from: i, to: i, requests });
      else runs[runs.length - 1] = { ...last, to: i, requests: both(last.requests, requests) };
    }
    return runs;
  }

  private decide(entry: Entry): void {
    const { index, term, request } = entry;
    if (this.left.has(keyOf(entry))) this.left.set(keyOf(entry), true);
    this.decidedTerms.set(index, [...(this.decidedTerms.get(index) ?? []), term]);
    this.decidedTerms.delete(index - 2 * REMEMBERED);
    if (request !== null && this.dropped.get(request.id) === null) {
      this.dropped.set(request.id, index);
    }
  }

  private find(id: string, logs: readonly (LogView | null)[]): number | null {
    for (const log of logs) {
      if (log === null) continue;
      const first = Math.max(log.firstIndex, this.decided - REMEMBERED);
      for (let i = Math.min(this.decided, log.lastIndex); i >= first; i--) {
        const entry = entryAt(log, i);
        if (entry.request?.id === id && this.wasDecided(entry)) return i;
      }
    }
    return null;
  }
}

function entriesOf(log: LogView, from: number): Entry[] {
  const length = Math.max(0, log.lastIndex - from + 1);
  return Array.from({ length }, (_, i) => entryAt(log, from + i));
}

function keyOf({ index, term }: Entry): string {
  return `${index}/${term}`;
}

/** Null when one of them is unknown. */
function both(
  some: readonly string[] | null,
  more: readonly string[] | null,
): readonly string[] | null {
  return some === null || more === null ? null : [...some, ...more];
}

/** An entry; its request is shown by the logs of `protocols/common/log.ts`. */
function entryAt(log: LogView, index: number): Entry {
  const term = log.termAt(index);
  const { at } = log as { at?: (index: number) => unknown };
  const entry = typeof at === 'function' ? at.call(log, index) : undefined;
  const { request } = (entry ?? {}) as { request?: Partial<Logged> | null };
  if (request?.command === undefined) return { index, term, request: null };
  const { client, sequence, command } = request;
  const words = `${describeCommand(command)} (${client})`;
  return { index, term, request: { id: `${client}/${sequence}`, words } };
}

interface Logged {
  readonly client: string;
  readonly sequence: number;
  readonly command: Command;
}

/** The durable log: a snapshot and the entries after it. Indexes start at 1. */
import type { RaftBug } from '../bugs.ts';
import { load, save, type Storage } from '../storage.ts';
import type { Entry, Snapshot } from './types.ts';

export class Log<C> {
  snapshot: Snapshot;
  private entries: Entry<C>[];
  private readonly storage: Storage;
  private readonly bugs: ReadonlySet<RaftBug>;

  constructor(storage: Storage, members: string[], bugs: ReadonlySet<RaftBug>) {
    const snapshot = { index: 0, term: 0, members, state: '' };
    const stored = load(storage, 'log', { snapshot, entries: [] as Entry<C>[] });
    this.snapshot = stored.snapshot;
    this.entries = stored.entries;
    this.storage = storage;
    this.bugs = bugs;
  }

  get lastIndex(): number {
    return this.snapshot.index + this.entries.length;
  }

  get lastTerm(): number {
    return this.entries.at(-1)?.term ?? this.snapshot.term;
  }

  at(index: number): Entry<C> | undefined {
    return this.entries[index - this.snapshot.index - 1];
  }

  termAt(index: number): number | undefined {
    return index === this.snapshot.index ? this.snapshot.term : this.at(index)?.term;
  }

  after(index: number): Entry<C>[] {
    return this.entries.slice(index - this.snapshot.index);
  }

  /** The latest members at or before `limit`, and the index that set them. */
  configuration(limit = this.lastIndex): { index: number; members: string[] } {
    for (let index = limit; index > this.snapshot.index; index--) {
      const entry = this.at(index);
      if (entry?.kind === 'members') return { index, members: entry.members };
    }
    return this.snapshot;
  }

  isAheadOf(index: number, term: number): boolean {
    if (this.bugs.has('longest-log-wins')) return this.lastIndex > index;
    return this.lastTerm > term || (this.lastTerm === term && this.lastIndex > index);
  }

  append(entry: Entry<C>): void {
    this.entries.push(entry);
    this.store();
  }

  /** Adds a leader's entries, and drops those that conflict with them. */
  merge(prevIndex: number, entries: Entry<C>[]): void {
    if (entries.length === 0) return;
    for (const [offset, entry] of entries.entries()) {
      const index = prevIndex + 1 + offset;
      if (index <= this.snapshot.index) continue;
      if (this.termAt(index) === entry.term && !this.bugs.has('always-truncates')) continue;
      this.entries.length = index - this.snapshot.index - 1;
      this.entries.push(entry);
    }
    this.store();
  }

  compact(index: number, state: string): void {
    const entry = this.at(index);
    if (!entry) return;
    const { members } = this.bugs.has('snapshot-forgets-members')
      ? this.snapshot
      : this.configuration(index);
    this.install({ index, term: entry.term, members, state });
  }

  install(snapshot: Snapshot): void {
    this.entries = this.termAt(snapshot.index) === snapshot.term ? this.after(snapshot.index) : [];
    this.snapshot = snapshot;
    this.store();
  }

  private store(): void {
    save(this.storage, 'log', { snapshot: this.snapshot, entries: this.entries });
  }
}

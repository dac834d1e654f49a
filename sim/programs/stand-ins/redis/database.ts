/** One numbered database: its keys, their values and their expiry times. */
import { Deadlines } from './deadlines.ts';
import { ReplyError } from './reply.ts';
import type { Timing } from './timing.ts';
import { SortedSet } from './values/sorted-set.ts';
import { Stream } from './values/stream.ts';

/** The value types. Strings hold bytes, one per character. */
interface Types {
  string: string;
  list: string[];
  hash: Map<string, string>;
  set: Set<string>;
  zset: SortedSet;
  stream: Stream;
}

export type TypeName = keyof Types;
type Held = { [Name in TypeName]: { readonly type: Name; readonly value: Types[Name] } }[TypeName];
export type Entry = Held & { expiresAt: number | undefined };

const empty: { readonly [Name in Exclude<TypeName, 'string'>]: () => Types[Name] } = {
  list: () => [],
  hash: () => new Map(),
  set: () => new Set(),
  zset: () => new SortedSet(),
  stream: () => new Stream(),
};

const wrongType = 'WRONGTYPE Operation against a key holding the wrong kind of value';

/** The part of the server that a database uses. */
export interface DatabaseHost {
  readonly timing: Pick<Timing, 'hasPassed'>;
  /** Called when a key has changed. Clients may be watching it or blocked on it. */
  readonly changed: (database: Database, key: string) => void;
  /**
   * Decides what happens to an expired key. A primary removes it. A replica hides it until the
   * primary's DEL arrives. The key is kept while replicated or replayed commands are applied.
   */
  readonly expired: (database: Database, key: string) => 'remove' | 'hide' | 'keep';
}

export class Database {
  readonly index: number;
  private readonly entries = new Map<string, Entry>();
  /** The keys that have an expiry, so that finding them needs no scan of all keys. */
  private readonly expiring = new Set<string>();
  /** Their expiry times. An outdated entry is skipped when it reaches the top of the heap. */
  private deadlines = new Deadlines();
  private readonly server: DatabaseHost;

  constructor(index: number, server: DatabaseHost) {
    this.index = index;
    this.server = server;
  }

  get size(): number {
    return this.entries.size;
  }

  get expiringCount(): number {
    return this.expiring.size;
  }

  /** No key expires before this time. */
  get nextExpiry(): number {
    return this.deadlines.first?.at ?? Infinity;
  }

  /** All keys that have not expired. */
  keys(): string[] {
    return [...this.entries.keys()].filter((key) => this.find(key) !== undefined);
  }

  /** Returns the entry of a key, unless it has expired. */
  find(key: string): Entry | undefined {
    const entry = this.entries.get(key);
    if (entry?.expiresAt === undefined || !this.server.timing.hasPassed(entry.expiresAt))
      return entry;
    const fate = this.server.expired(this, key);
    if (fate === 'remove') this.remove(key);
    return fate === 'keep' ? entry : undefined;
  }

  read<Name extends TypeName>(key: string, type: Name): Types[Name] | undefined {
    const entry = this.find(key);
    if (entry === undefined) return undefined;
    if (entry.type !== type) throw new ReplyError(wrongType);
    return entry.value as Types[Name];
  }

  /**
   * Returns a value for writing, and creates it if missing. The caller must then call `changed`.
   */
  open<Name extends Exclude<TypeName, 'string'>>(key: string, type: Name): Types[Name] {
    const found = this.read(key, type);
    if (found !== undefined) return found;
    const value = empty[type]();
    this.entries.set(key, { type, value, expiresAt: undefined } as Entry);
    return value;
  }

  /** Replaces a key's value and its expiry. */
  put<Name extends TypeName>(
    key: string,
    type: Name,
    value: Types[Name],
    expiresAt?: number,
  ): void {
    this.entries.set(key, { type, value, expiresAt } as Entry);
    this.noteExpiry(key, expiresAt);
    this.changed(key);
  }

  /** Stores a shallow copy of an entry under a key, including its expiry. */
  place(key: string, entry: Entry): void {
    this.entries.set(key, { ...entry });
    this.noteExpiry(key, entry.expiresAt);
    this.changed(key);
  }

  /** Must be called after a change. Removes a collection that has become empty. */
  changed(key: string): void {
    const entry = this.entries.get(key);
    if (entry !== undefined && isEmpty(entry)) this.remove(key);
    this.server.changed(this, key);
  }

  delete(key: string): boolean {
    if (this.find(key) === undefined) return false;
    this.remove(key);
    this.server.changed(this, key);
    return true;
  }

  expire(key: string, expiresAt: number | undefined): void {
    const entry = this.entries.get(key);
    if (entry === undefined) return;
    entry.expiresAt = expiresAt;
    this.noteExpiry(key, expiresAt);
    this.server.changed(this, key);
  }

  /** Removes what has expired. */
  sweep(): void {
    for (let first = this.deadlines.first; first !== undefined; first = this.deadlines.first) {
      this.find(first.key);
      if (this.entries.get(first.key)?.expiresAt === first.at) return;
      this.deadlines.removeFirst();
    }
  }

  clear(): void {
    const keys = [...this.entries.keys()];
    this.entries.clear();
    this.expiring.clear();
    for (const key of keys) this.server.changed(this, key);
  }

  /** Swaps the contents of two databases. */
  swap(other: Database): void {
    const mine = [...this.entries];
    const theirs = [...other.entries];
    this.take(theirs);
    other.take(mine);
  }

  private take(entries: readonly (readonly [string, Entry])[]): void {
    const before = [...this.entries.keys()];
    this.entries.clear();
    this.expiring.clear();
    for (const [key, entry] of entries) {
      this.entries.set(key, entry);
      this.noteExpiry(key, entry.expiresAt);
    }
    for (const key of new Set([...before, ...this.entries.keys()])) this.server.changed(this, key);
  }

  private noteExpiry(key: string, expiresAt: number | undefined): void {
    if (expiresAt === undefined) {
      this.expiring.delete(key);
      return;
    }
    this.expiring.add(key);
    this.deadlines.add({ at: expiresAt, key });
    if (this.deadlines.size > 2 * this.expiring.size + 100) this.dropStaleDeadlines();
  }

  private dropStaleDeadlines(): void {
    this.deadlines = new Deadlines();
    for (const key of this.expiring) {
      this.deadlines.add({ at: this.entries.get(key)?.expiresAt ?? Infinity, key });
    }
  }

  private remove(key: string): void {
    this.entries.delete(key);
    this.expiring.delete(key);
  }
}

/** A copy that shares no mutable state with the original. */
export function copyOf(entry: Entry): Entry {
  switch (entry.type) {
    case 'string':
      return { ...entry };
    case 'list':
      return { ...entry, value: [...entry.value] };
    case 'hash':
      return { ...entry, value: new Map(entry.value) };
    case 'set':
      return { ...entry, value: new Set(entry.value) };
    case 'zset':
      return { ...entry, value: entry.value.copy() };
    case 'stream':
      return { ...entry, value: entry.value.copy() };
  }
}

function isEmpty(entry: Entry): boolean {
  if (entry.type === 'string' || entry.type === 'stream') return false;
  return entry.type === 'list' ? entry.value.length === 0 : entry.value.size === 0;
}

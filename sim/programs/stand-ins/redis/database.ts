/** Keys, what they hold and when they expire. */
import { Deadlines } from './deadlines.ts';
import { Refusal } from './reply.ts';
import { SortedSet } from './values/sorted-set.ts';
import { Stream } from './values/stream.ts';

/** What a key may hold. Strings are bytes, one character each. */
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

/** What a database tells the server that it belongs to. */
export interface Surroundings {
  readonly now: () => number;
  /** A key has changed: clients may watch it or wait for it. */
  readonly changed: (database: Database, key: string) => void;
  /**
   * Time has run out for a key: it is removed; or hidden, for a replica waits for its primary's
   * word; or kept, while what another server has decided is carried out.
   */
  readonly expired: (database: Database, key: string) => 'remove' | 'hide' | 'keep';
}

export class Database {
  readonly index: number;
  private readonly entries = new Map<string, Entry>();
  /** The keys that expire, so that looking for them does not cost all keys. */
  private readonly expiring = new Set<string>();
  /** Their times. A time that a key no longer has is skipped when it comes first. */
  private deadlines = new Deadlines();
  private readonly server: Surroundings;

  constructor(index: number, server: Surroundings) {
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

  /** All keys that are alive. */
  keys(): string[] {
    return [...this.entries.keys()].filter((key) => this.find(key) !== undefined);
  }

  /** What a key holds, unless its time has run out. */
  find(key: string): Entry | undefined {
    const entry = this.entries.get(key);
    if (entry?.expiresAt === undefined || entry.expiresAt > this.server.now()) return entry;
    const fate = this.server.expired(this, key);
    if (fate === 'remove') this.remove(key);
    return fate === 'keep' ? entry : undefined;
  }

  read<Name extends TypeName>(key: string, type: Name): Types[Name] | undefined {
    const entry = this.find(key);
    if (entry === undefined) return undefined;
    if (entry.type !== type) throw new Refusal(wrongType);
    return entry.value as Types[Name];
  }

  /** For writing: what is missing is made. Afterwards the caller says `changed`. */
  open<Name extends Exclude<TypeName, 'string'>>(key: string, type: Name): Types[Name] {
    const found = this.read(key, type);
    if (found !== undefined) return found;
    const value = empty[type]();
    this.entries.set(key, { type, value, expiresAt: undefined } as Entry);
    return value;
  }

  /** Puts a new value in the place of any other, which takes its expiry along. */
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

  /** Puts an entry as it is under a name, expiry included. */
  place(key: string, entry: Entry): void {
    this.entries.set(key, { ...entry });
    this.noteExpiry(key, entry.expiresAt);
    this.changed(key);
  }

  /** After a change: a collection that has become empty is gone. */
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

  /** Exchanges what two databases hold. */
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

/** The same value again, sharing nothing that can change. */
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

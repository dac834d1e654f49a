/** A stream: an append-only log of entries, with its consumer groups. */

/** A time in milliseconds, and a sequence number within that millisecond. */
export interface Id {
  readonly ms: bigint;
  readonly seq: bigint;
}

export interface StreamEntry {
  readonly id: Id;
  /** Fields and values alternate. */
  readonly fields: readonly string[];
}

/** An entry that was given to a consumer and is not acknowledged yet. */
export interface Pending {
  readonly id: Id;
  consumer: string;
  deliveredAt: number;
  deliveries: number;
}

interface Consumer {
  readonly name: string;
  seenAt: number;
}

export interface Group {
  lastId: Id;
  entriesRead: number | undefined;
  /** Sorted by id. */
  pending: Pending[];
  readonly consumers: Map<string, Consumer>;
}

export const firstId: Id = { ms: 0n, seq: 0n };
export const maxSeq = 2n ** 64n - 1n;
export const lastId: Id = { ms: maxSeq, seq: maxSeq };

export const compareIds = (one: Id, other: Id): number =>
  Number(one.ms === other.ms ? one.seq - other.seq : one.ms - other.ms);

export const formatId = ({ ms, seq }: Id): string => `${ms}-${seq}`;

/** Parses `5-3`, or `5` with `missingSeq` as its sequence number. Returns undefined if invalid. */
export function parseId(text: string, missingSeq: bigint): Id | undefined {
  const match = /^(\d{1,20})(?:-(\d{1,20}))?$/.exec(text);
  if (match === null) return undefined;
  const seq = match[2] === undefined ? missingSeq : BigInt(match[2]);
  const ms = BigInt(match[1] ?? '');
  return ms > maxSeq || seq > maxSeq ? undefined : { ms, seq };
}

/** The next and the previous possible id. */
export const following = ({ ms, seq }: Id): Id =>
  seq === maxSeq ? { ms: ms + 1n, seq: 0n } : { ms, seq: seq + 1n };
export const preceding = ({ ms, seq }: Id): Id =>
  seq === 0n ? { ms: ms - 1n, seq: maxSeq } : { ms, seq: seq - 1n };

export class Stream {
  readonly entries: StreamEntry[] = [];
  readonly groups = new Map<string, Group>();
  lastId: Id = firstId;
  maxDeletedId: Id = firstId;
  entriesAdded = 0;

  add(id: Id, fields: readonly string[]): void {
    this.entries.push({ id, fields });
    this.lastId = id;
    this.entriesAdded += 1;
  }

  copy(): Stream {
    const copy = new Stream();
    copy.entries.push(...this.entries);
    copy.lastId = this.lastId;
    copy.maxDeletedId = this.maxDeletedId;
    copy.entriesAdded = this.entriesAdded;
    for (const [name, group] of this.groups) {
      const consumers = [...group.consumers].map(([key, value]) => [key, { ...value }] as const);
      const pending = group.pending.map((one) => ({ ...one }));
      copy.groups.set(name, { ...group, pending, consumers: new Map(consumers) });
    }
    return copy;
  }

  /** The number of entries before this id. */
  position(id: Id): number {
    return positionIn(this.entries, id);
  }

  find(id: Id): StreamEntry | undefined {
    const entry = this.entries[this.position(id)];
    return entry !== undefined && compareIds(entry.id, id) === 0 ? entry : undefined;
  }

  range(from: Id, to: Id): StreamEntry[] {
    return this.entries.slice(this.position(from), this.position(following(to)));
  }

  delete(id: Id): boolean {
    if (this.find(id) === undefined) return false;
    this.entries.splice(this.position(id), 1);
    if (compareIds(id, this.maxDeletedId) > 0) this.maxDeletedId = id;
    return true;
  }

  /** Removes the oldest entries, and returns their number. */
  forget(count: number): number {
    return this.entries.splice(0, Math.max(0, count)).length;
  }
}

/** How many items of an ordered list come before this id. */
export function positionIn(items: readonly { readonly id: Id }[], id: Id): number {
  let low = 0;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    const item = items[middle];
    if (item !== undefined && compareIds(item.id, id) < 0) low = middle + 1;
    else high = middle;
  }
  return low;
}

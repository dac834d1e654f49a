/** A module's disk: an append-only list of records that is copied in constant time. */
import { finish, mixString, type Forkable, type Plain } from '../engine/index.ts';
import type { Bytes } from './bytes.ts';

interface Link {
  readonly bytes: Bytes;
  readonly before: Link | null;
  readonly count: number;
  /** The hash of all records up to this one, by lane. Computed lazily. */
  hashes: readonly [number, number] | null;
}

type Choose = (bound: number) => number;

export class Journal implements Forkable {
  version = 0;
  private last: Link | null = null;

  /** With `replaces`, the record replaces all earlier ones. */
  write(bytes: Bytes, replaces: boolean): void {
    const before = replaces ? null : this.last;
    this.last = { bytes, before, count: (before?.count ?? 0) + 1, hashes: null };
    this.version++;
  }

  records(): Bytes[] {
    const records: Bytes[] = [];
    for (let link = this.last; link !== null; link = link.before) records.push(link.bytes);
    return records.toReversed();
  }

  /** A copy with the last record truncated. A first record is atomic, like a renamed file. */
  torn(choose: Choose): Journal {
    const copy = this.fork();
    const { last } = this;
    if (last === null || last.before === null) return copy;
    copy.last = last.before;
    copy.write(last.bytes.slice(0, choose(last.bytes.length + 1)), false);
    return copy;
  }

  /** Flips one bit of one record. */
  damage(choose: Choose): void {
    const records = this.records();
    const index = choose(Math.max(1, records.length));
    const bytes = records[index] ?? '';
    if (bytes === '') return;
    const at = choose(bytes.length);
    const flipped = String.fromCharCode(bytes.charCodeAt(at) ^ (1 << choose(8)));
    records[index] = bytes.slice(0, at) + flipped + bytes.slice(at + 1);
    for (const [i, record] of records.entries()) this.write(record, i === 0);
  }

  fork(): Journal {
    const copy = new Journal();
    copy.last = this.last;
    copy.version = this.version;
    return copy;
  }

  hash(lane: number): number {
    const fresh: Link[] = [];
    for (let link = this.last; link?.hashes === null; link = link.before) fresh.push(link);
    for (const link of fresh.toReversed()) {
      const [first, second] = link.before?.hashes ?? [1, 2];
      link.hashes = [finish(mixString(first, link.bytes)), finish(mixString(second, link.bytes))];
    }
    return this.last?.hashes?.[lane] ?? 0;
  }

  toPlain(): Plain {
    const count = this.last?.count ?? 0;
    return count === 1 ? '1 record' : `${count} records`;
  }
}

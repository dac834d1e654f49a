/**
 * Writes MessagePack value by value into one buffer. What is common (small integers, ASCII, lists,
 * objects) is written here in one pass; all else is left to the library, whose bytes these are.
 */
import { isForkable } from '../../engine/index.ts';
import { isOdd, traceEncoder } from './codec.ts';
import { own } from '../own.ts';
import { maxDepth } from './scan.ts';

const MAP = 0x80;
const LIST = 0x90;

/** From so many items on a list is remembered. */
const LONG = 32;

/** A list as it was written: item i lies between `offsets[i]` and the next. */
interface Written {
  readonly list: readonly unknown[];
  readonly offsets: Int32Array;
  readonly bytes: Uint8Array;
}

const nothing: Written = { list: [], offsets: new Int32Array(1), bytes: new Uint8Array() };

/** A name of at most 11 ASCII letters, encoded: three words, and how many of their bytes count. */
type Name = Readonly<Record<'first' | 'second' | 'third' | 'length', number>>;

export function namesOf<Field extends string>(fields: readonly Field[]): Record<Field, Name> {
  const names = fields.map((field) => {
    const bytes = new Uint8Array(12);
    bytes.set(traceEncoder().encode(field));
    const [first, second, third] = [0, 4, 8].map((at) =>
      new DataView(bytes.buffer).getInt32(at, true),
    );
    return [field, { first, second, third, length: field.length + 1 }];
  });
  return Object.fromEntries(names) as Record<Field, Name>;
}

/** Writes a record, an object whose fields are known, by calls of `field` and `list`. */
type Layout<T> = (packer: Packer, record: T) => void;

export class Packer {
  private bytes = new Uint8Array(4096);
  private view = new DataView(this.bytes.buffer);
  private end = 0;
  /** The last long list of an immutable value. */
  private written = nothing;
  private isImmutable = false;
  /** Of the record under way: how deep its fields lie, and their number (negative: one is odd). */
  private depth = 0;
  private count = 0;
  private readonly library = traceEncoder();

  /** One value alone, which never changes. The bytes are valid until the next call. */
  pack(value: object): Uint8Array {
    this.isImmutable = true;
    this.write(value, 1);
    return this.take();
  }

  /** Adds an item to the list that `takeList` ends. One that throws leaves nothing behind. */
  push<T>(item: T, layout?: Layout<T>): void {
    const start = this.end;
    this.isImmutable = false;
    try {
      if (start === 0) this.end++;
      if (layout === undefined) this.write(item, 2);
      else this.record(item, layout, 2);
    } catch (error) {
      this.end = start;
      throw error;
    }
  }

  /** The list of the `count` items that were pushed. The bytes are valid until the next call. */
  takeList(count: number): Uint8Array {
    this.head(0, LIST, count);
    return this.take();
  }

  field(name: Name, value: unknown): void {
    if (value !== undefined) this.present(name, value);
  }

  list<T>(name: Name, records: readonly T[] | undefined, layout: Layout<T>): void {
    if (records === undefined) return;
    this.name(name);
    const { depth, count } = this;
    const start = this.end++;
    for (const record of records) this.record(record, layout, depth + 1);
    this.head(start, LIST, records.length);
    this.depth = depth;
    this.count = count;
  }

  private present(name: Name, value: unknown): void {
    this.name(name);
    if (!this.write(value, this.depth)) this.count = -0x10000;
  }

  private name({ first, second, third, length }: Name): void {
    this.reserve(13);
    const { view, end } = this;
    view.setInt32(end, first, true);
    view.setInt32(end + 4, second, true);
    view.setInt32(end + 8, third, true);
    this.end += length;
    this.count++;
  }

  private record<T>(value: T, layout: Layout<T>, depth: number): void {
    this.reserve(1);
    const start = this.end++;
    this.depth = depth + 1;
    this.count = 0;
    layout(this, value);
    this.close(start, MAP, this.count, value);
  }

  private take(): Uint8Array {
    const bytes = this.bytes.subarray(0, this.end);
    this.end = 0;
    return bytes;
  }

  /** False for an odd text (see codec.ts): the list or object around it is written another way. */
  private write(value: unknown, depth: number): boolean {
    if (depth > maxDepth) throw new Error(`Too deep objects in depth ${depth}`);
    if (typeof value === 'string') return this.text(value);
    this.reserve(9);
    if (typeof value === 'number') this.number(value);
    else if (value === null || value === undefined) this.bytes[this.end++] = 0xc0;
    else if (typeof value === 'object') this.container(value, depth);
    else if (typeof value === 'boolean') this.bytes[this.end++] = value ? 0xc3 : 0xc2;
    else this.delegate(value);
    return true;
  }

  private container(value: object, depth: number): void {
    const start = this.end++;
    const isList = Array.isArray(value);
    const count = isList ? this.items(value, depth + 1) : this.fields(value, depth + 1);
    this.close(start, isList ? LIST : MAP, count, value);
  }

  private close(start: number, kind: number, count: number, value: unknown): void {
    if (count >= 0) {
      this.head(start, kind, count);
    } else {
      this.end = start;
      this.delegate(value);
    }
  }

  /** Returns how many were written; -1 when the library has to do it. */
  private items(list: readonly unknown[], depth: number): number {
    if (this.isImmutable && list.length >= LONG) return this.manyItems(list, depth, this.written);
    for (let i = 0; i < list.length; i++) if (!this.write(list[i], depth)) return -1;
    return list.length;
  }

  /**
   * The logs of all nodes, in one snapshot and the next, hold mostly the same objects. The stretch
   * around its middle that a list shares with the last one is copied as bytes.
   */
  private manyItems(list: readonly unknown[], depth: number, last: Written): number {
    const start = this.end;
    const [from, to, shift] = sharedStretch(list, last.list);
    const offsets = new Int32Array(list.length + 1);
    for (let i = 0; i < list.length;) {
      if (i === from && from < to) {
        const first = last.offsets[from + shift] as number;
        const moved = this.end - start - first;
        this.append(last.bytes.subarray(first, last.offsets[to + shift]));
        while (i < to) offsets[++i] = (last.offsets[i + shift] as number) + moved;
      } else {
        if (!this.write(list[i], depth)) return -1;
        offsets[++i] = this.end - start;
      }
    }
    if (to - from < list.length)
      this.written = { list, offsets, bytes: this.bytes.slice(start, this.end) };
    return list.length;
  }

  private fields(value: object, depth: number): number {
    if (isForkable(value)) return -1;
    let count = 0;
    for (const field in value) {
      const content = (value as Readonly<Record<string, unknown>>)[field];
      if (content === undefined) continue;
      if (field === '__proto__' || !this.text(field) || !this.write(content, depth)) return -1;
      count++;
    }
    return count;
  }

  /** Fills the byte that was left free at `start`; for a longer head the content moves. */
  private head(start: number, kind: number, count: number): void {
    if (count < 16) {
      this.bytes[start] = kind + count;
      return;
    }
    const width = count < 0x10000 ? 2 : 4;
    this.reserve(width);
    this.bytes.copyWithin(start + 1 + width, start + 1, this.end);
    this.end += width;
    this.bytes[start] = (kind === LIST ? 0xdc : 0xde) + (width === 2 ? 0 : 1);
    if (width === 2) this.view.setUint16(start + 1, count);
    else this.view.setUint32(start + 1, count);
  }

  private number(value: number): void {
    const { bytes, view, end } = this;
    if (!Number.isSafeInteger(value)) {
      bytes[end] = 0xcb;
      view.setFloat64(end + 1, value);
      this.end += 9;
    } else if (value < -0x20 || value > 0xffff_ffff) {
      this.delegate(value);
    } else if (value < 0x80) {
      bytes[this.end++] = value;
    } else if (value < 0x100) {
      bytes[end] = 0xcc;
      bytes[end + 1] = value;
      this.end += 2;
    } else if (value < 0x10000) {
      bytes[end] = 0xcd;
      view.setUint16(end + 1, value);
      this.end += 3;
    } else {
      bytes[end] = 0xce;
      view.setUint32(end + 1, value);
      this.end += 5;
    }
  }

  private text(text: string): boolean {
    const { length } = text;
    if (length < 0x100) {
      this.reserve(length + 2);
      const { bytes } = this;
      let { end } = this;
      if (length >= 32) bytes[end++] = 0xd9;
      bytes[end++] = length < 32 ? 0xa0 + length : length;
      let bits = 0;
      for (let i = 0; i < length; i++) bits |= bytes[end + i] = text.charCodeAt(i);
      if (bits < 0x80) {
        this.end = end + length;
        return true;
      }
    }
    if (isOdd(text)) return false;
    this.delegate(text);
    return true;
  }

  /** `own` makes forkable values plain, and refuses what is no data. */
  private delegate(value: unknown): void {
    this.append(this.library.encodeSharedRef(own(value)));
  }

  private append(packed: Uint8Array): void {
    this.reserve(packed.length);
    this.bytes.set(packed, this.end);
    this.end += packed.length;
  }

  private reserve(count: number): void {
    if (this.end + count > this.bytes.length) this.grow(2 * (this.end + count));
  }

  private grow(length: number): void {
    const bytes = new Uint8Array(length);
    bytes.set(this.bytes);
    this.bytes = bytes;
    this.view = new DataView(bytes.buffer);
  }
}

/** `list[i]` is `other[i + shift]` for i in [from, to). */
function sharedStretch(list: readonly unknown[], other: readonly unknown[]) {
  let from = list.length >> 1;
  let to = from;
  const shift = other.indexOf(list[from]) - from;
  if (from + shift >= 0) {
    while (from > Math.max(0, -shift) && list[from - 1] === other[from - 1 + shift]) from--;
    const end = Math.min(list.length, other.length - shift);
    while (to < end && list[to] === other[to + shift]) to++;
  }
  return [from, to, shift] as const;
}

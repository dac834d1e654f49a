/**
 * Writes MessagePack into one buffer. Numbers, ASCII strings, arrays and objects have a fast path
 * with the same bytes as the library's. The library writes everything else.
 */
import { isForkable } from '../../engine/index.ts';
import { own } from '../own.ts';
import { Bytes, LIST, MAP, type Packed } from './bytes.ts';
import { isUnsafeText, traceEncoder } from './codec.ts';
import { maxDepth } from './scan.ts';

/** An immutable value that is written many times, with its cached bytes. */
export class Cached<Value> {
  /** May be replaced by an equal one. */
  value: Value;
  packed: Packed | null = null;

  constructor(value: Value) {
    this.value = value;
  }
}

export class Packer extends Bytes {
  private readonly library = traceEncoder();

  /** Returns false for an unsafe string (see codec.ts). The library then writes its container. */
  write(value: unknown, depth: number): boolean {
    if (depth > maxDepth) throw new Error(`Too deep objects in depth ${depth}`);
    if (typeof value === 'string') return this.text(value);
    if (typeof value === 'number') this.number(value);
    else if (value === null || value === undefined) this.byte(0xc0);
    else if (typeof value === 'object') this.container(value, depth);
    else if (typeof value === 'boolean') this.byte(value ? 0xc3 : 0xc2);
    else this.delegate(value);
    return true;
  }

  /** As `write`. */
  cached(cached: Cached<unknown>, depth: number): boolean {
    if (cached.packed !== null) {
      this.repeat(cached.packed);
      return true;
    }
    const start = this.end;
    if (!this.write(cached.value, depth)) return false;
    cached.packed = this.since(start);
    return true;
  }

  /** As `write`. */
  text(text: string): boolean {
    if (this.ascii(text)) return true;
    if (isUnsafeText(text)) return false;
    this.delegate(text);
    return true;
  }

  private container(value: object, depth: number): void {
    const start = this.end;
    if (Array.isArray(value) ? this.items(value, depth + 1) : this.fields(value, depth + 1)) return;
    this.end = start;
    this.delegate(value);
  }

  /** Returns false if the library must write the list. */
  private items(list: readonly unknown[], depth: number): boolean {
    this.head(LIST, list.length);
    for (let i = 0; i < list.length; i++) if (!this.write(list[i], depth)) return false;
    return true;
  }

  private fields(value: object, depth: number): boolean {
    if (isForkable(value)) return false;
    const start = this.open();
    let count = 0;
    for (const field in value) {
      const content = (value as Readonly<Record<string, unknown>>)[field];
      if (content === undefined) continue;
      if (field === '__proto__' || !this.text(field) || !this.write(content, depth)) return false;
      count++;
    }
    this.close(start, MAP, count);
    return true;
  }

  /** `own` converts forkable values, and rejects anything that is not plain data. */
  private delegate(value: unknown): void {
    this.append(this.library.encodeSharedRef(own(value)));
  }
}

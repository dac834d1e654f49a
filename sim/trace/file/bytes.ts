/** A growable buffer with MessagePack primitives: headers, numbers and ASCII strings. */

export const MAP = 0x80;
export const LIST = 0x90;

/** Bytes that are written repeatedly. Writing them as float64 words is faster than copying. */
export interface Packed {
  readonly words: readonly number[];
  readonly length: number;
}

export class Bytes {
  /** The number of bytes written. Lowering it discards the rest. */
  end = 0;
  private bytes = new Uint8Array(4096);
  private view = new DataView(this.bytes.buffer);
  private room = this.bytes.length;

  /** Returns the bytes, valid until the next write, and resets the buffer. */
  take(): Uint8Array {
    const bytes = this.bytes.subarray(0, this.end);
    this.end = 0;
    return bytes;
  }

  /** The bytes from `start` on, for `repeat`. Null if a word is NaN, which may lose its bits. */
  since(start: number): Packed | null {
    this.reserve(8);
    const { view, end } = this;
    view.setFloat64(end, 0);
    const length = end - start;
    const words = new Array<number>((length + 7) >> 3);
    for (let i = 0; i < words.length; i++) {
      const word = view.getFloat64(start + 8 * i, true);
      if (Number.isNaN(word)) return null;
      words[i] = word;
    }
    return { words, length };
  }

  repeat({ words, length }: Packed): void {
    this.reserve(length + 7);
    const { view, end } = this;
    for (let i = 0; i < words.length; i++) view.setFloat64(end + 8 * i, words[i] as number, true);
    this.end = end + length;
  }

  append(bytes: Uint8Array): void {
    this.reserve(bytes.length);
    this.bytes.set(bytes, this.end);
    this.end += bytes.length;
  }

  byte(byte: number): void {
    this.reserve(1);
    this.bytes[this.end++] = byte;
  }

  /** Begins a list or a map whose size is known. */
  head(kind: number, count: number): void {
    const width = count < 0x10000 ? 2 : 4;
    if (count < 16) this.byte(kind + count);
    else this.tagged(wideTag(kind, width), count, width);
  }

  /** Begins a list or a map of unknown size. Returns its start, for `close`. */
  open(): number {
    this.byte(0);
    return this.end - 1;
  }

  /** Writes the size. If the header needs more than one byte, the content is moved. */
  close(start: number, kind: number, count: number): void {
    if (count < 16) {
      this.bytes[start] = kind + count;
      return;
    }
    const { end } = this;
    const width = count < 0x10000 ? 2 : 4;
    this.reserve(width);
    this.bytes.copyWithin(start + 1 + width, start + 1, end);
    this.bytes[start] = wideTag(kind, width);
    if (width === 2) this.view.setUint16(start + 1, count);
    else this.view.setUint32(start + 1, count);
    this.end = end + width;
  }

  number(value: number): void {
    if (value >>> 0 === value) {
      if (value < 0x80) this.byte(value);
      else if (value < 0x100) this.tagged(0xcc, value, 1);
      else if (value < 0x10000) this.tagged(0xcd, value, 2);
      else this.tagged(0xce, value, 4);
    } else if ((value | 0) === value) {
      if (value >= -0x20) this.byte(value);
      else if (value >= -0x80) this.tagged(0xd0, value, 1);
      else if (value >= -0x8000) this.tagged(0xd1, value, 2);
      else this.tagged(0xd2, value, 4);
    } else {
      this.wide(value);
    }
  }

  /** False, with nothing written, unless the text is short and ASCII. */
  ascii(text: string): boolean {
    const { length } = text;
    if (length >= 0x100) return false;
    this.reserve(length + 2);
    const { bytes } = this;
    let { end } = this;
    if (length >= 32) bytes[end++] = 0xd9;
    bytes[end++] = length < 32 ? 0xa0 + length : length;
    let bits = 0;
    for (let i = 0; i < length; i++) bits |= bytes[end + i] = text.charCodeAt(i);
    if (bits >= 0x80) return false;
    this.end = end + length;
    return true;
  }

  /** A tag and the low `width` bytes of an integer. */
  private tagged(tag: number, value: number, width: number): void {
    this.reserve(5);
    const { end } = this;
    this.bytes[end] = tag;
    this.view.setInt32(end + 1, value << (32 - 8 * width));
    this.end = end + 1 + width;
  }

  private wide(value: number): void {
    this.reserve(9);
    const { bytes, view, end } = this;
    if (Number.isSafeInteger(value)) {
      bytes[end] = value < 0 ? 0xd3 : 0xcf;
      view.setBigInt64(end + 1, BigInt(value));
    } else {
      bytes[end] = 0xcb;
      view.setFloat64(end + 1, value);
    }
    this.end = end + 9;
  }

  private reserve(count: number): void {
    if (this.end + count > this.room) this.grow(2 * (this.end + count));
  }

  private grow(length: number): void {
    const bytes = new Uint8Array(length);
    bytes.set(this.bytes);
    this.bytes = bytes;
    this.view = new DataView(bytes.buffer);
    this.room = length;
  }
}

function wideTag(kind: number, width: number): number {
  return (kind === LIST ? 0xdc : 0xde) + (width === 2 ? 0 : 1);
}

/** Reads and writes the numbers, lists and sections of the WebAssembly binary format. */

/** A file that cannot be used as a module. The message gives the reason and the fix. */
export class InvalidModuleError extends Error {}

/** Reading beyond the end throws a RangeError. */
export class Reader {
  at = 0;
  readonly bytes: Uint8Array;

  constructor(bytes: Uint8Array) {
    this.bytes = bytes;
  }

  get isAtEnd(): boolean {
    return this.at >= this.bytes.length;
  }

  byte(): number {
    const byte = this.bytes[this.at++];
    if (byte === undefined) throw new RangeError('unexpected end of file');
    return byte;
  }

  /** Reads an unsigned LEB128. It also skips a signed one correctly. */
  number(): number {
    let value = 0;
    for (let unit = 1; ; unit *= 128) {
      const byte = this.byte();
      value += (byte & 127) * unit;
      if (byte < 128) return value;
    }
  }

  /** Reads a length-prefixed byte string. */
  sized(): Uint8Array {
    const size = this.number();
    if (!(this.at + size <= this.bytes.length)) throw new RangeError('unexpected end of file');
    return this.bytes.subarray(this.at, (this.at += size));
  }

  name(): string {
    return new TextDecoder().decode(this.sized());
  }

  list<Item>(read: (reader: Reader) => Item): Item[] {
    const items: Item[] = [];
    for (let left = this.number(); left > 0; left--) items.push(read(this));
    return items;
  }

  rest(): Uint8Array {
    return this.bytes.subarray(this.at);
  }
}

export type Code = ArrayLike<number>;

export function unsigned(value: number): number[] {
  return value < 128 ? [value] : [(value & 127) | 128, ...unsigned(value >>> 7)];
}

export function signed(value: number): number[] {
  return value >= -64 && value < 64 ? [value & 127] : [(value & 127) | 128, ...signed(value >> 7)];
}

export function joined(parts: readonly Code[]): Uint8Array<ArrayBuffer> {
  const whole = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const part of parts) {
    whole.set(part, at);
    at += part.length;
  }
  return whole;
}

export function sized(content: Code): Uint8Array {
  return joined([unsigned(content.length), content]);
}

/** Appends items to an encoded list. */
export function extended(list: Uint8Array, items: readonly Code[]): Uint8Array {
  const reader = new Reader(list);
  return joined([unsigned(reader.number() + items.length), reader.rest(), ...items]);
}

/**
 * Reads MessagePack that `scan` has accepted. Common values have a fast path that interns short
 * strings and gives the same result as the library. The library reads everything else.
 */
import { traceDecoder } from './codec.ts';

/** Throws what the library throws. */
export function unpack(bytes: Uint8Array): unknown {
  const unpacker = new Unpacker(bytes);
  const value = unpacker.value();
  return unpacker.isRare ? traceDecoder().decode(bytes) : value;
}

/** Strings of up to `WORDS` four-byte words are cached in `PLACES` slots. */
const WORDS = 8;
const PLACES = 4096;
const texts = new Array<string>(PLACES).fill('');
/** For each slot: the length of its string in bytes, then its words. */
const spellings = new Int32Array(PLACES * (1 + WORDS));
const words = new Int32Array(WORDS);

class Unpacker {
  /** Set on a value that only the library can read. All results are then discarded. */
  isRare = false;
  private at = 0;
  private readonly bytes: Uint8Array;
  private readonly view: DataView;
  private readonly library = traceDecoder();

  constructor(bytes: Uint8Array) {
    this.bytes = bytes;
    this.view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  }

  value(): unknown {
    if (this.isRare) return null;
    const tag = this.bytes[this.at++] as number;
    if (tag < 0x80) return tag;
    if (tag < 0x90) return this.fields(tag - 0x80);
    if (tag < 0xa0) return this.items(tag - 0x90);
    if (tag < 0xc0) return this.text(tag - 0xa0, 1);
    return tag < 0xe0 ? this.tagged(tag) : tag - 0x100;
  }

  private tagged(tag: number): unknown {
    const { view } = this;
    // prettier-ignore
    switch (tag) {
      case 0xc0: return null;
      case 0xc2: return false;
      case 0xc3: return true;
      case 0xcb: return view.getFloat64(this.pass(8));
      case 0xcc: return view.getUint8(this.pass(1));
      case 0xcd: return view.getUint16(this.pass(2));
      case 0xce: return view.getUint32(this.pass(4));
      case 0xcf: return view.getUint32(this.pass(4)) * 2 ** 32 + view.getUint32(this.pass(4));
      case 0xd0: return view.getInt8(this.pass(1));
      case 0xd1: return view.getInt16(this.pass(2));
      case 0xd2: return view.getInt32(this.pass(4));
      case 0xd9: return this.text(view.getUint8(this.pass(1)), 2);
      case 0xda: return this.text(view.getUint16(this.pass(2)), 3);
      case 0xdc: return this.items(view.getUint16(this.pass(2)));
      case 0xde: return this.fields(view.getUint16(this.pass(2)));
      default: return (this.isRare = true);
    }
  }

  /** Skips `count` bytes and returns their start. */
  private pass(count: number): number {
    return (this.at += count) - count;
  }

  private items(count: number): unknown[] {
    const list = new Array<unknown>(count);
    for (let i = 0; i < count; i++) list[i] = this.value();
    return list;
  }

  private fields(count: number): object {
    const fields: Record<string, unknown> = {};
    for (let i = 0; i < count; i++) {
      const name = this.value();
      if (typeof name === 'string' && name !== '__proto__') fields[name] = this.value();
      else this.isRare = true;
    }
    return fields;
  }

  /** `head` is the number of tag and length bytes before the string. */
  private text(length: number, head: number): string {
    const { view } = this;
    const from = this.pass(length);
    const count = (length + 3) >> 2;
    if (count > WORDS || from + 4 * count > this.bytes.length) return this.fresh(from - head);
    let hash = length;
    for (let i = 0, left = length; i < count; i++, left -= 4) {
      const whole = view.getInt32(from + 4 * i, true);
      const word = left < 4 ? whole & ((1 << (8 * left)) - 1) : whole;
      words[i] = word;
      hash = Math.imul(hash ^ word ^ (hash >>> 15), 0x9e37_79b1);
    }
    const place = (hash >>> 20) % PLACES;
    const first = place * (1 + WORDS);
    let same = spellings[first] === length ? 0 : -1;
    while (same >= 0 && same < count && spellings[first + 1 + same] === words[same]) same++;
    if (same === count) return texts[place] as string;
    spellings[first] = length;
    for (let i = 0; i < count; i++) spellings[first + 1 + i] = words[i] as number;
    return (texts[place] = this.fresh(from - head));
  }

  /** The text whose tag is at `start`. */
  private fresh(start: number): string {
    return this.library.decode(this.bytes.subarray(start, this.at)) as string;
  }
}

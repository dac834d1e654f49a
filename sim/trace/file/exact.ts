/**
 * Decodes what the library alone cannot: it refuses a field named constructor or prototype, and
 * replaces a lone surrogate, although it writes all three.
 */
import { Decoder, ExtData } from '@msgpack/msgpack';
import { extentAt, isString, maxDepth } from './scan.ts';

const utf8 = new TextDecoder('utf-8', { ignoreBOM: true });

/** The offset of the next three bytes that encode a surrogate, or -1. */
function surrogateIn(bytes: Uint8Array, from = 0): number {
  for (let at = bytes.indexOf(0xed, from); at !== -1; at = bytes.indexOf(0xed, at + 1)) {
    const second = bytes[at + 1] ?? 0;
    const third = bytes[at + 2] ?? 0;
    if ((second & 0xe0) === 0xa0 && (third & 0xc0) === 0x80) return at;
  }
  return -1;
}

/** A number can have the same three bytes, and the library reads that correctly. */
export function hasLoneSurrogate(bytes: Uint8Array): boolean {
  let found = surrogateIn(bytes);
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  for (let at = 0; found !== -1;) {
    const tag = view.getUint8(at);
    const { head, body } = extentAt(view, at, tag);
    if (head === 0) return false;
    at += head + body;
    if (at <= found) continue;
    if (isString(tag)) return true;
    found = surrogateIn(bytes, at);
  }
  return false;
}

/** Reads UTF-8 that may have lone surrogates, which is known as WTF-8. */
function textOf(bytes: Uint8Array): string {
  let text = '';
  let from = 0;
  for (let at = surrogateIn(bytes); at !== -1; at = surrogateIn(bytes, from)) {
    const high = (bytes[at + 1] as number) & 0x3f;
    const low = (bytes[at + 2] as number) & 0x3f;
    text += utf8.decode(bytes.subarray(from, at)) + String.fromCharCode(0xd000 | (high << 6) | low);
    from = at + 3;
  }
  return text + utf8.decode(bytes.subarray(from));
}

/** A dot before a name keeps the library from refusing it. No trace has a plain `__proto__`. */
function markedName(bytes: Uint8Array, offset: number, length: number): string {
  const name = textOf(bytes.subarray(offset, offset + length));
  return name === '__proto__' ? name : `.${name}`;
}

const rawDecoder = new Decoder({
  maxDepth: maxDepth + 1,
  rawStrings: true,
  keyDecoder: { canBeCached: () => true, decode: markedName },
});

/** A trace has no binary values, so any bytes are a string. */
export function decodeExactly(
  bytes: Uint8Array,
  decodeExtension: (data: Uint8Array) => unknown,
): unknown {
  function restore(value: unknown): unknown {
    if (typeof value !== 'object' || value === null) return value;
    if (value instanceof Uint8Array) return textOf(value);
    if (value instanceof ExtData) return decodeExtension(value.data as Uint8Array);
    if (Array.isArray(value)) return value.map(restore);
    const fields = Object.entries(value);
    return Object.fromEntries(fields.map(([field, content]) => [field.slice(1), restore(content)]));
  }
  return restore(rawDecoder.decode(bytes));
}

/**
 * MessagePack for traces. The library replaces a lone surrogate in a long string, drops a
 * byte-order mark, and rejects a field named __proto__. Arrays and objects with such parts are
 * therefore written as an extension type that preserves them.
 */
import { Decoder, Encoder, ExtData } from '@msgpack/msgpack';
import { isForkable } from '../../engine/index.ts';
import { plainCopy } from '../own.ts';
import { decodeExactly, hasLoneSurrogate } from './exact.ts';
import { maxDepth, ODD } from './scan.ts';

type Fields = Readonly<Record<string, unknown>>;

/** The library preserves any string of at most this many code units. */
const PIECE = 50;

const extensionCodec = { tryToEncode, decode: decodeUnsafe };

export function traceEncoder(): Encoder {
  return new Encoder({ ignoreUndefined: true, maxDepth, extensionCodec });
}

/** Encodes the values of a run, which may hold forkable ones. */
export class RunEncoder {
  private readonly careful = traceEncoder();
  private readonly direct = new Encoder({
    ignoreUndefined: true,
    maxDepth,
    extensionCodec: { ...extensionCodec, tryToEncode: () => null },
  });

  /** The next call overwrites the result. */
  encode(value: object): Uint8Array {
    return isOrdinary(value)
      ? this.direct.encodeSharedRef(value)
      : this.careful.encodeSharedRef(plainCopy(value));
  }
}

/** Whether the library writes the value as it is. Asking costs far less than a copy. */
function isOrdinary(value: unknown): boolean {
  if (typeof value === 'string') return !isUnsafeText(value);
  if (typeof value === 'number' || typeof value === 'boolean') return true;
  if (typeof value !== 'object') return value === undefined;
  if (value === null) return true;
  if (Array.isArray(value)) return value.every(isOrdinary);
  if (value.constructor !== Object || isForkable(value)) return false;
  for (const field in value) {
    if (isUnsafeField(field) || !isOrdinary((value as Fields)[field])) return false;
  }
  return true;
}

/** The library counts the innermost value as a level of nesting, and `scan` does not. */
const decoder = new Decoder({ extensionCodec, maxDepth: maxDepth + 1 });

/** Throws what the library throws. */
export function unpack(bytes: Uint8Array): unknown {
  if (hasLoneSurrogate(bytes)) return decodeExactly(bytes, decodeUnsafe);
  try {
    return decoder.decode(bytes);
  } catch {
    // The library may have refused the name of a field. Damaged bytes fail again.
    return decodeExactly(bytes, decodeUnsafe);
  }
}

/** For a value that holds bytes, which `unpack` may read as text, and has only our own fields. */
export function unpackWithBytes(bytes: Uint8Array): unknown {
  return decoder.decode(bytes);
}

/** The bytes before the items of a list, for a list that is written item by item. */
export function listHead(length: number): Uint8Array {
  if (length < 0x10) return Uint8Array.of(0x90 + length);
  if (length < 0x1_0000) return Uint8Array.of(0xdc, length >>> 8, length);
  return Uint8Array.of(0xdd, length >>> 24, length >>> 16, length >>> 8, length);
}

/** Returns null for ordinary values, which the library writes. */
function tryToEncode(value: unknown): ExtData | null {
  if (typeof value !== 'object' || value === null || !hasUnsafeText(value)) return null;
  const list = Array.isArray(value) ? (value as readonly unknown[]).map(encodePart) : null;
  const fields = Object.entries(value).filter(([, content]) => content !== undefined);
  const parts = list ?? fields.map(([field, content]) => [pieces(field), encodePart(content)]);
  return new ExtData(ODD, traceEncoder().encode([list !== null, parts]));
}

function hasUnsafeText(value: object): boolean {
  if (Array.isArray(value)) return value.some(isUnsafeText);
  for (const field of Object.keys(value)) {
    if (isUnsafeField(field) || isUnsafeText((value as Fields)[field])) return true;
  }
  return false;
}

function isUnsafeField(field: string): boolean {
  return field === '__proto__' || isUnsafeText(field);
}

/** Whether this is a string that the library would change. */
function isUnsafeText(value: unknown): boolean {
  if (typeof value !== 'string' || value.length <= PIECE) return false;
  return value.charCodeAt(0) === 0xfeff || /\p{Surrogate}/u.test(value);
}

/** Splits an unsafe string into two or more pieces. Wraps any other value in an array of one. */
function encodePart(value: unknown): readonly unknown[] {
  return isUnsafeText(value) ? pieces(value as string) : [value];
}

function pieces(text: string): string[] {
  const count = Math.max(1, Math.ceil(text.length / PIECE));
  return Array.from({ length: count }, (_, i) => text.slice(i * PIECE, (i + 1) * PIECE));
}

function decodeUnsafe(data: Uint8Array): unknown {
  const [isList, parts] = unpack(data) as EncodedParts;
  if (isList) return parts.map(decodePart);
  // Unlike an assignment, this also creates a field named __proto__.
  return Object.fromEntries(parts.map(([field, content]) => [field.join(''), decodePart(content)]));
}

type EncodedParts =
  | readonly [isList: true, parts: readonly (readonly unknown[])[]]
  | readonly [isList: false, fields: readonly (readonly [readonly string[], readonly unknown[]])[]];

function decodePart(part: readonly unknown[]): unknown {
  return part.length === 1 ? part[0] : part.join('');
}

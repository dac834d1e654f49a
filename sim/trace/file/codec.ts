/**
 * MessagePack as traces have it. The library turns half an emoji in a long text into another sign,
 * drops a byte-order mark, and refuses a field named __proto__: lists and objects with such parts
 * are written as an extension, which gives them back.
 */
import { Decoder, Encoder, ExtData } from '@msgpack/msgpack';
import { maxDepth, ODD } from './scan.ts';

type Fields = Readonly<Record<string, unknown>>;

/** Texts of at most so many code units come back whatever they are. */
const PIECE = 50;

const extensionCodec = { tryToEncode, decode: decodeUnsafe };

export function traceEncoder(): Encoder {
  return new Encoder({ ignoreUndefined: true, maxDepth, extensionCodec });
}

export function traceDecoder(): Decoder {
  return new Decoder({ extensionCodec });
}

/** Null for nearly everything: the library writes it. */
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
    if (field === '__proto__' || isUnsafeText(field) || isUnsafeText((value as Fields)[field]))
      return true;
  }
  return false;
}

/** Whether this is a text that the library would change. */
export function isUnsafeText(value: unknown): boolean {
  if (typeof value !== 'string' || value.length <= PIECE) return false;
  return value.charCodeAt(0) === 0xfeff || /\p{Surrogate}/u.test(value);
}

/** An odd text as its pieces, two at least; any other value as the only one of a list. */
function encodePart(value: unknown): readonly unknown[] {
  return isUnsafeText(value) ? pieces(value as string) : [value];
}

function pieces(text: string): string[] {
  const count = Math.max(1, Math.ceil(text.length / PIECE));
  return Array.from({ length: count }, (_, i) => text.slice(i * PIECE, (i + 1) * PIECE));
}

function decodeUnsafe(data: Uint8Array): unknown {
  const [isList, parts] = traceDecoder().decode(data) as EncodedParts;
  if (isList) return parts.map(decodePart);
  // Unlike an assignment this makes a field of __proto__, too.
  return Object.fromEntries(parts.map(([field, content]) => [field.join(''), decodePart(content)]));
}

type EncodedParts =
  | readonly [isList: true, parts: readonly (readonly unknown[])[]]
  | readonly [isList: false, fields: readonly (readonly [readonly string[], readonly unknown[]])[]];

function decodePart(part: readonly unknown[]): unknown {
  return part.length === 1 ? part[0] : part.join('');
}

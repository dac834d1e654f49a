/** Recognizes whole messages in encodings that describe themselves, with or without a length. */
import { decodeMulti } from '@msgpack/msgpack';
import { Cursor, MOST_DECODED } from './cursor.ts';
import { GobReader } from './gob.ts';
import { cut, LONGEST_BODY, textOf } from './message.ts';
import { readPickle } from './pickle.ts';
import { valueText } from './value-text.ts';

type Format = (bytes: string) => unknown[];

const MOST_SHOWN = 50;
const [LONGEST_PACKED, LONGEST_LIST] = [32_768, 1000];
/** The library refuses these keys. */
const RESERVED = new Set(['__proto__', 'constructor', 'prototype']);

function all<T>(bytes: string, read: (input: Cursor) => T): T[] {
  const values: T[] = [];
  for (const input = new Cursor(bytes); input.left > 0;) values.push(read(input));
  return values;
}

const pickle: Format = (bytes) => all(bytes, readPickle);

const gob: Format = (bytes) => {
  const reader = new GobReader();
  const values = all(bytes, (input) => reader.read(input));
  if (!reader.hasDefinitions) throw new RangeError('not gob');
  return values;
};

/** Almost any bytes are valid MessagePack, so a message must be a map or a list with a name. */
function isNamed(value: unknown, depth = 0): boolean {
  const isName = (one: unknown) => typeof one === 'string' && /^[a-z_][\w./-]*$/i.test(one);
  if (Array.isArray(value))
    return depth < 3 && value.some((one) => isName(one) || isNamed(one, depth + 1));
  return value?.constructor === Object && Object.keys(value).some(isName);
}

/** `[1, id, error, result]`, which need not have a name. */
function isRpcReply(value: unknown): boolean {
  if (!Array.isArray(value) || value.length !== 4) return false;
  return value[0] === 1 && Number.isInteger(value[1]) && (value[2] === null || value[3] === null);
}

function mapKeyConverter(key: unknown): string | number {
  if (typeof key === 'string' || typeof key === 'number') return key;
  if (typeof key === 'bigint') return String(key);
  if (!(key instanceof Uint8Array)) throw new RangeError('not a key');
  const bytes = Buffer.from(key);
  const text = textOf(bytes.toString('latin1'));
  return text === null || RESERVED.has(text) ? `0x${bytes.toString('hex')}` : text;
}

const messagePack: Format = (bytes) => {
  if (bytes.length > LONGEST_PACKED) throw new RangeError('too long');
  const options = { useBigInt64: true, maxArrayLength: LONGEST_LIST, mapKeyConverter };
  const values = [...decodeMulti(Buffer.from(bytes, 'latin1'), options)];
  // One byte for the kind of message may come first, as in HashiCorp's Raft.
  const messages =
    values.length > 1 && bytes.charCodeAt(0) < 16 && bytes.length > 16 ? values.slice(1) : values;
  if (!messages.every((one) => isNamed(one) || isRpcReply(one)))
    throw new RangeError('not MessagePack');
  return values;
};

const LENGTHS: readonly ((input: Cursor) => number)[] = [
  (input) => input.take(4).readUInt32BE(),
  (input) => input.take(4).readUInt32LE(),
  (input) => input.take(2).readUInt16BE(),
  (input) => Number(input.take(8).readBigUInt64BE()),
  (input) => Number(input.take(8).readBigUInt64LE()),
  (input) => input.left,
];

/** The ways to read the bytes as messages that each follow their length, and then as one. */
export function framings(bytes: string): string[][] {
  return LENGTHS.flatMap((length) => {
    try {
      const frames = all(bytes, (input) => input.take(length(input)).toString('latin1'));
      return frames.length === 0 || frames.includes('') ? [] : [frames];
    } catch {
      return [];
    }
  });
}

/** Null unless one encoding accounts for every byte. */
export function encodedText(bytes: string): string | null {
  if (bytes.length > MOST_DECODED) return null;
  for (const frames of framings(bytes)) {
    for (const format of [pickle, gob, messagePack]) {
      try {
        const values = frames.flatMap(format);
        const more = values.length > MOST_SHOWN ? ' | …' : '';
        return cut(values.slice(0, MOST_SHOWN).map(valueText).join(' | ') + more, LONGEST_BODY);
      } catch {
        // The next one may fit.
      }
    }
  }
  return null;
}

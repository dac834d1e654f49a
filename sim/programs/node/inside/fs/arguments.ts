/** Validates the arguments of `fs` as Node does: before any work, and with the same error codes. */
import { constants } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { isDate } from 'node:util/types';
import { coded, expectType, outOfRange, wrongType, wrongValue } from '../wrong-argument.ts';
import { now } from './tree.ts';

/** Node also accepts the URL objects of other implementations, but not those of `url.parse`. */
function isUrl(given: unknown): given is URL {
  const { href, protocol, auth, path } = Object(given) as Options;
  return Boolean(href && protocol) && auth === undefined && path === undefined;
}

export function pathOf(given: unknown, name = 'path'): string {
  let text: string;
  if (typeof given === 'string') text = given;
  else if (given instanceof Uint8Array) text = bufferOf(given).toString();
  else if (isUrl(given)) text = fileURLToPath(given);
  else throw wrongType(name, 'of type string or an instance of Buffer or URL', given);
  if (!text.includes('\0')) return text;
  throw wrongValue(
    name,
    given instanceof Uint8Array ? given : text,
    'must be a string, Uint8Array, or URL without null bytes',
  );
}

export function integer(given: unknown, name: string, least = 0, most = 2 ** 53 - 1): number {
  if (typeof given !== 'number') throw wrongType(name, 'of type number', given);
  if (!Number.isInteger(given)) throw outOfRange(name, 'an integer', given);
  if (given < least || given > most) throw outOfRange(name, `>= ${least} && <= ${most}`, given);
  return given;
}

export const descriptorOf = (given: unknown): number => integer(given, 'fd', 0, 2 ** 31 - 1);

export function boolean(given: unknown, name: string, usual = false): boolean {
  if (given === undefined) return usual;
  if (typeof given !== 'boolean') throw wrongType(name, 'of type boolean', given);
  return given;
}

export function modeOf(given: unknown, usual?: number, name = 'mode'): number {
  const mode = given ?? usual;
  if (typeof mode !== 'string') return integer(mode, name, 0, 2 ** 32 - 1) & 0o7777;
  if (/^[0-7]+$/.test(mode)) return parseInt(mode, 8) & 0o7777;
  throw wrongValue(name, mode, 'must be a 32-bit unsigned integer or an octal string');
}

/** The mode of `access` and `copyFile`. */
export function smallModeOf(given: unknown): number {
  const mode = given ?? 0;
  if (typeof mode !== 'number') {
    throw coded('ERR_INVALID_ARG_TYPE', 'mode must be int32 or null/undefined', TypeError);
  }
  if (mode > -1 && mode < 8) return Math.trunc(mode);
  const range = Number.isFinite(mode) ? ': >= 0 && <= 7' : '';
  throw coded('ERR_OUT_OF_RANGE', `mode is out of range${range}`, RangeError);
}

/** Converts seconds or a date to milliseconds. A negative number means the current time. */
export function timeOf(given: unknown): number {
  if (isDate(given)) return given.getTime();
  if (typeof given === 'string' && !Number.isNaN(Number(given))) return Number(given) * 1000;
  if (typeof given === 'number' && Number.isFinite(given)) return given < 0 ? now() : given * 1000;
  throw wrongType('time', 'an instance of Date or an Time in seconds', given);
}

function bufferOf(given: unknown, name = 'buffer'): Buffer {
  if (ArrayBuffer.isView(given)) {
    return Buffer.from(given.buffer, given.byteOffset, given.byteLength);
  }
  throw wrongType(name, 'an instance of Buffer, TypedArray, or DataView', given);
}

export function dataOf(given: unknown, encoding: unknown, name = 'data'): Buffer {
  if (typeof given === 'string') return Buffer.from(given, (encoding || 'utf8') as BufferEncoding);
  if (ArrayBuffer.isView(given)) return bufferOf(given);
  throw wrongType(name, 'of type string or an instance of Buffer, TypedArray, or DataView', given);
}

export interface Options extends Readonly<Record<string, unknown>> {
  readonly encoding?: BufferEncoding | 'buffer' | null;
  readonly signal?: AbortSignal;
}

/** Accepts an options object or the name of an encoding. */
export function optionsOf(given: unknown): Options {
  if (given === undefined || given === null || typeof given === 'function') return {};
  if (typeof given !== 'string' && typeof given !== 'object') {
    throw wrongType('options', 'one of type string or object', given);
  }
  const options = (typeof given === 'string' ? { encoding: given } : given) as Options;
  const { encoding, signal } = options;
  if (encoding && encoding !== 'buffer' && !Buffer.isEncoding(encoding)) {
    throw wrongValue('encoding', encoding, 'is invalid encoding');
  }
  if (signal !== undefined && !('aborted' in Object(signal))) {
    throw wrongType('options.signal', 'an instance of AbortSignal', signal);
  }
  return options;
}

/** A name or a path in the encoding that the caller asked for. */
export function encoded(text: string, { encoding }: Options): string | Buffer {
  if (!encoding) return text;
  return encoding === 'buffer' ? Buffer.from(text) : Buffer.from(text).toString(encoding);
}

const { O_APPEND, O_CREAT, O_EXCL, O_RDWR, O_TRUNC, O_WRONLY } = constants;
export const SYNC_FLAGS: number = constants.O_SYNC | constants.O_DSYNC;

export function flagsOf(given: unknown, usual: string): number {
  const flags = given ?? usual;
  if (typeof flags === 'number') return integer(flags, 'flags', -(2 ** 31), 2 ** 31 - 1);
  if (typeof flags !== 'string' || !/^(?:[rwa]|[ra]s|s[ra]|[wa]x|x[wa])\+?$/.test(flags)) {
    throw wrongValue('flags', flags, 'is invalid');
  }
  const bit = (letter: string, bits: number) => (flags.includes(letter) ? bits : 0);
  const access = flags.includes('+') ? O_RDWR : flags.includes('r') ? 0 : O_WRONLY;
  const creation = bit('w', O_CREAT | O_TRUNC) | bit('a', O_CREAT | O_APPEND) | bit('x', O_EXCL);
  return access | creation | bit('s', SYNC_FLAGS);
}

/**
 * The part of a buffer that a read or write uses. A null position means the current file offset.
 */
export interface Transfer {
  readonly bytes: Buffer;
  readonly position: number | null;
}

interface Range {
  readonly offset?: unknown;
  readonly length?: unknown;
  readonly position?: unknown;
}

function rangeOf([first, length, position]: readonly unknown[]): Range {
  return typeof first === 'object' && first !== null ? first : { offset: first, length, position };
}

/** Checks an offset or a length against the size of its buffer. */
function within(value: number, name: string, most: number): number {
  if (value < 0 || value > most) throw outOfRange(name, value < 0 ? '>= 0' : `<= ${most}`, value);
  return integer(value, name);
}

function readPositionOf(given: unknown): number | null {
  if (typeof given === 'number') return positionOf(integer(given, 'position', -1));
  if (typeof given !== 'bigint') throw wrongType('position', 'of type bigint or integer', given);
  if (BigInt.asIntN(64, given) === given) return given < 0n ? null : Number(given);
  throw outOfRange('position', `>= ${-(2n ** 63n)} && <= ${2n ** 63n - 1n}`, given);
}

/** `(buffer, offset, length, position)` or `(buffer, { offset, length, position })` */
export function readTransfer(buffer: unknown, rest: readonly unknown[]): Transfer {
  const whole = bufferOf(buffer);
  if (rest.length === 1) expectType('options', 'object', rest[0] ?? {});
  const range = rangeOf(rest);
  const offset = integer(range.offset ?? 0, 'offset');
  const length = Number(range.length ?? whole.length - offset) | 0;
  if (length !== 0 && whole.length === 0) {
    throw wrongValue('buffer', buffer, 'is empty and cannot be written');
  }
  if (length !== 0) within(length, 'length', whole.length - offset);
  const position = readPositionOf(range.position ?? -1);
  return { bytes: whole.subarray(offset, offset + length), position };
}

/** Accepts the same forms as `readTransfer`, and also `(text, position, encoding)`. */
export function writeTransfer(data: unknown, rest: readonly unknown[]): Transfer {
  if (!ArrayBuffer.isView(data)) {
    const encoding = Buffer.isEncoding(rest[1] as string) ? rest[1] : 'utf8';
    const bytes = dataOf(data, encoding, 'buffer');
    const { length } = data as string;
    if (encoding === 'hex' && length % 2 !== 0) {
      throw wrongValue('encoding', encoding, `is invalid for data of length ${length}`);
    }
    return { bytes, position: positionOf(rest[0]) };
  }
  const whole = bufferOf(data);
  const range = rangeOf(rest);
  const offset = within(integer(range.offset ?? 0, 'offset'), 'offset', whole.length);
  const most = whole.length - offset;
  const length = typeof range.length === 'number' ? within(range.length, 'length', most) : most;
  return { bytes: whole.subarray(offset, offset + length), position: positionOf(range.position) };
}

export function buffersOf(given: unknown): Buffer[] {
  if (Array.isArray(given) && given.every((one) => ArrayBuffer.isView(one))) {
    return given.map((one) => bufferOf(one));
  }
  throw wrongType('buffers', 'an ArrayBufferView[]', given);
}

export function positionOf(given: unknown): number | null {
  return Number.isSafeInteger(given) && (given as number) >= 0 ? (given as number) : null;
}

/** Bitmap commands. The most significant bit of each byte comes first. */
import * as read from '../arguments.ts';
import { reads, writes } from '../command.ts';
import type { Commands, Run } from '../server.ts';
import { ReplyError } from '../reply.ts';

const maxOffset = 2 ** 32 - 1;

function offsetFrom(text: string): number {
  const errorText = 'ERR bit offset is not an integer or out of range';
  const offset = read.integer(text, errorText);
  if (offset < 0 || offset > maxOffset) throw new ReplyError(errorText);
  return offset;
}

const bitAt = (value: string, offset: number): number =>
  ((value.charCodeAt(offset >>> 3) || 0) >>> (7 - (offset & 7))) & 1;

const setBit: Run = ({ database }, key, offsetText, bit) => {
  const offset = offsetFrom(offsetText);
  if (bit !== '0' && bit !== '1') {
    throw new ReplyError('ERR bit is not an integer or out of range');
  }
  const value = database.read(key, 'string') ?? '';
  const bytes = Buffer.alloc(Math.max(value.length, (offset >>> 3) + 1));
  bytes.write(value, 'latin1');
  const mask = 1 << (7 - (offset & 7));
  const byte = bytes[offset >>> 3] ?? 0;
  bytes[offset >>> 3] = bit === '1' ? byte | mask : byte & ~mask;
  database.put(key, 'string', bytes.toString('latin1'), database.find(key)?.expiresAt);
  return bitAt(value, offset);
};

/** Parses `start end [BYTE|BIT]` into a range of bits. */
function partOf(value: string, words: readonly string[]): [from: number, to: number] {
  const [start = '0', end = '-1', unit = 'BYTE', ...more] = words;
  if (more.length > 0 || !/^(?:BYTE|BIT)$/i.test(unit)) throw read.syntaxError();
  const scale = unit.toUpperCase() === 'BIT' ? 1 : 8;
  const [from, to] = read.sliceOfText(start, end, (value.length * 8) / scale);
  return [from * scale, to * scale];
}

const count: Run = ({ database }, key, ...words) => {
  if (words.length === 1) throw read.syntaxError();
  const value = database.read(key, 'string');
  if (value === undefined) return 0;
  const [from, to] = partOf(value, words);
  let ones = 0;
  for (let offset = from; offset < to; offset++) ones += bitAt(value, offset);
  return ones;
};

const position: Run = ({ database }, key, bit, ...words) => {
  if (bit !== '0' && bit !== '1') throw new ReplyError('ERR The bit argument must be 1 or 0.');
  const value = database.read(key, 'string');
  if (value === undefined) return bit === '1' ? -1 : 0;
  const [from, to] = partOf(value, words);
  for (let offset = from; offset < to; offset++) {
    if (bitAt(value, offset) === Number(bit)) return offset;
  }
  // If no end is given, the string counts as padded with zeros.
  return bit === '0' && words.length < 2 && to > from ? to : -1;
};

const operations: Readonly<Record<string, (one: number, other: number) => number>> = {
  AND: (one, other) => one & other,
  OR: (one, other) => one | other,
  XOR: (one, other) => one ^ other,
  NOT: (one) => ~one,
};

const combine: Run = ({ database }, name, target, ...keys) => {
  const operation = operations[name.toUpperCase()];
  if (operation === undefined) throw read.syntaxError();
  if (name.toUpperCase() === 'NOT' && keys.length > 1) {
    throw new ReplyError('ERR BITOP NOT must be called with a single source key.');
  }
  const values = keys.map((key) => Buffer.from(database.read(key, 'string') ?? '', 'latin1'));
  const length = Math.max(...values.map((value) => value.length));
  const bytes = Buffer.from(values[0] ?? []);
  const result = Buffer.alloc(length);
  bytes.copy(result);
  if (values.length === 1 && name.toUpperCase() === 'NOT') {
    for (let index = 0; index < length; index++) result[index] = operation(bytes[index] ?? 0, 0);
  }
  for (const value of values.slice(1)) {
    for (let index = 0; index < length; index++) {
      result[index] = operation(result[index] ?? 0, value[index] ?? 0);
    }
  }
  database.delete(target);
  if (length > 0) database.put(target, 'string', result.toString('latin1'));
  return length;
};

export const bits: Commands = {
  setbit: writes(4, setBit),
  getbit: reads(3, ({ database }, key, offset) =>
    bitAt(database.read(key, 'string') ?? '', offsetFrom(offset)),
  ),
  bitcount: reads(-2, count),
  bitpos: reads(-3, position),
  bitop: writes(-4, combine, [2, -1, 1]),
};

/** Reads the table of lines of Go 1.18 and later, whose DWARF is too new for many `addr2line`. */
import type { Bytes } from '../elf.ts';
import { goTableIn, type GoTable } from '../go-table.ts';

/** Offsets in the record of a function. */
const FUNCTION = { files: 20, lines: 24, unit: 32 };

/** `path:line` of an address, and then of the code before it in its function. */
export function goLinesAt(file: Bytes, address: number): string[] {
  const table = goTableIn(file);
  try {
    return table === null ? [] : linesIn(table, address - table.text);
  } catch (error) {
    // The table is damaged.
    if (error instanceof RangeError) return [];
    throw error;
  }
}

function linesIn({ count, part }: GoTable, offset: number): string[] {
  const functions = part('functions');
  let i = count - 1;
  while (functions.readUInt32LE(8 * i) > offset) i--;
  const record = functions.subarray(functions.readUInt32LE(8 * i + 4));
  const valuesOf = (field: number) =>
    valuesUpTo(part('values').subarray(record.readUInt32LE(field)), offset - record.readUInt32LE());
  const [files, lines] = [valuesOf(FUNCTION.files), valuesOf(FUNCTION.lines)];
  return files.toReversed().map(({ value, last }) => {
    const at = part('units').readUInt32LE(4 * (record.readUInt32LE(FUNCTION.unit) + value));
    const path = part('files').toString('utf8', at, part('files').indexOf(0, at));
    return `${path}:${lines.find((line) => line.last >= last)?.value}`;
  });
}

/** Pairs of varints: the change of the value in zigzag form, and the bytes of code that have it. */
function valuesUpTo(bytes: Buffer, offset: number): { value: number; last: number }[] {
  let at = 0;
  const next = (): number => {
    const byte = bytes.readUInt8(at++);
    return byte < 128 ? byte : byte - 128 + 128 * next();
  };
  const ranges = [];
  for (let [value, end] = [-1, 0]; end <= offset;) {
    const change = next();
    value += (change >>> 1) ^ -(change & 1);
    end += next();
    ranges.push({ value, last: Math.min(end - 1, offset) });
  }
  return ranges;
}

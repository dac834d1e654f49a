/** The CRC-32 of zlib and PNG: reflected, polynomial 0xedb88320. */

/** Continues from the checksum of the preceding bytes, or from 0. */
type Crc32 = (bytes: Uint8Array, before: number) => number;

/** The Node API that is used. A browser has no `process`. */
interface Host {
  readonly process?: { getBuiltinModule?(name: 'node:zlib'): { crc32?: Crc32 } };
}

/** For fewer bytes, zlib is not worth its load time. */
const NATIVE_FROM = 65_536;

export const crc32: Crc32 = (bytes, before) => {
  const host = bytes.length < NATIVE_FROM ? undefined : (globalThis as Host).process;
  return (host?.getBuiltinModule?.('node:zlib').crc32 ?? byTable)(bytes, before);
};

/** Eight bytes a step ("slicing by 8"), then the rest one by one. */
function byTable(bytes: Uint8Array, before: number): number {
  const { length } = bytes;
  const view = new DataView(bytes.buffer, bytes.byteOffset, length);
  let crc = ~before;
  let i = 0;
  for (; i + 8 <= length; i += 8) {
    crc = ofWord(crc ^ view.getInt32(i, true), 4) ^ ofWord(view.getInt32(i + 4, true), 0);
  }
  for (; i < length; i++) crc = ofByte(crc ^ view.getUint8(i), 0) ^ (crc >>> 8);
  return ~crc >>> 0;
}

function ofWord(word: number, zeros: number): number {
  const low = ofByte(word, zeros + 3) ^ ofByte(word >>> 8, zeros + 2);
  return low ^ ofByte(word >>> 16, zeros + 1) ^ ofByte(word >>> 24, zeros);
}

/** The remainder of a byte that is followed by `zeros` zero bytes. */
function ofByte(byte: number, zeros: number): number {
  return table[(zeros << 8) | (byte & 0xff)] as number;
}

const table = new Int32Array(8 * 256);
for (let i = 0; i < table.length; i++) {
  let crc = i < 256 ? i : (table[i - 256] as number);
  for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >>> 1) ^ 0xedb8_8320 : crc >>> 1;
  table[i] = crc;
}

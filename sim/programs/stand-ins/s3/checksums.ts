/** The checksums of S3, and the `aws-chunked` encoding, which sends one after the body. */
import { createHash } from 'node:crypto';
import { crc32 } from 'node:zlib';
import { notSimulated, S3Error, type Headers } from './reply.ts';

export const digest = (algorithm: string, data: Buffer | string): Buffer =>
  createHash(algorithm).update(data).digest();

/** A reflected CRC that starts and ends with all bits inverted. */
function crc(polynomial: bigint, bytes: number): (data: Buffer) => Buffer {
  const ones = (1n << BigInt(8 * bytes)) - 1n;
  let table: bigint[] | undefined;
  return (data) => {
    table ??= Array.from({ length: 256 }, (_, byte) => {
      let value = BigInt(byte);
      for (let bit = 0; bit < 8; bit++) value = (value >> 1n) ^ ((value & 1n) * polynomial);
      return value;
    });
    let value = ones;
    for (const byte of data) value = (table[Number(value & 255n) ^ byte] as bigint) ^ (value >> 8n);
    return bigEndian(value ^ ones, bytes);
  };
}

const bigEndian = (value: bigint | number, bytes: number): Buffer =>
  Buffer.from(value.toString(16).padStart(2 * bytes, '0'), 'hex');

const ALGORITHMS = new Map<string, (data: Buffer) => Buffer>([
  ['crc32', (data) => bigEndian(crc32(data), 4)],
  ['crc32c', crc(0x82f63b78n, 4)],
  ['crc64nvme', crc(0x9a6c9329ac4bc9b5n, 8)],
  ['sha1', (data) => digest('sha1', data)],
  ['sha256', (data) => digest('sha256', data)],
]);

export const PREFIX = 'x-amz-checksum-';

/** Returns the checksum in base64. */
export function checksum(algorithm: string, data: Buffer): string {
  const compute = ALGORITHMS.get(algorithm);
  if (compute === undefined) throw notSimulated(`the S3 checksum ${algorithm}`);
  return compute(data).toString('base64');
}

/** The headers that carry the value of a checksum. */
export const checksumsIn = (headers: Headers): Headers =>
  Object.fromEntries(
    Object.entries(headers).filter(([name]) =>
      /^x-amz-checksum-(?!mode|type|algorithm)/.test(name),
    ),
  );

/** `{ ChecksumCRC32: ... }`, for XML. */
export const checksumFields = (checksums: Headers): Headers =>
  Object.fromEntries(
    Object.entries(checksums).map(([name, value]) => {
      const kind = name.slice(PREFIX.length);
      return [`Checksum${kind === 'type' ? 'Type' : kind.toUpperCase()}`, value];
    }),
  );

export function verifyChecksums(headers: Headers, body: Buffer): void {
  for (const [name, value] of Object.entries(checksumsIn(headers))) {
    if (checksum(name.slice(PREFIX.length), body) !== value) throw new S3Error('BadDigest');
  }
}

/** The signatures of the chunks are not verified. */
export function decodeChunks(encoded: Buffer): { body: Buffer; trailers: Headers } {
  const chunks: Buffer[] = [];
  let place = 0;
  for (;;) {
    const end = encoded.indexOf('\r\n', place);
    const line = encoded.toString('latin1', place, Math.max(end, place));
    const size = parseInt(/^[\da-f]{1,10}(?=;|$)/i.exec(line)?.[0] ?? '', 16);
    place = end + 2;
    if (size === 0) break;
    if (Number.isNaN(size) || encoded.toString('latin1', place + size, place + size + 2) !== '\r\n')
      throw new S3Error('IncompleteBody');
    chunks.push(encoded.subarray(place, place + size));
    place += size + 2;
  }
  const lines = encoded.toString('latin1', place).matchAll(/^([\w-]+): *(\S+)/gm);
  const trailers = [...lines].map(([, name = '', value = '']) => [name.toLowerCase(), value]);
  return { body: Buffer.concat(chunks), trailers: Object.fromEntries(trailers) as Headers };
}

/** The random paddings of RSA (RFC 8017), with bytes from the node's seed. */
import crypto, { type KeyObject } from 'node:crypto';
import { running } from '../../runtime.ts';

const { RSA_NO_PADDING, RSA_PKCS1_OAEP_PADDING, RSA_PKCS1_PADDING } = crypto.constants;

export const seededBytes = (size: number): Buffer =>
  Buffer.from(Array.from({ length: size }, () => running().random32() >>> 24));

const digest = (hash: string, ...parts: Uint8Array[]) =>
  crypto.createHash(hash).update(Buffer.concat(parts)).digest();
const bitsOf = (key: KeyObject) => key.asymmetricKeyDetails?.modulusLength ?? 0;

/** Combines the bytes with the mask that MGF1 generates from the seed. */
function masked(hash: string, bytes: Buffer, seed: Buffer): Buffer {
  let mask = Buffer.alloc(0);
  for (let i = 0; mask.length < bytes.length; i++) {
    mask = Buffer.concat([mask, digest(hash, seed, Buffer.of(0, 0, i >> 8, i))]);
  }
  return Buffer.from(bytes.map((byte, i) => byte ^ (mask[i] as number)));
}

/** A negative `saltLength` is one of OpenSSL's constants: -1 for the digest's, else the longest. */
export function signWithPss(hash: string, data: Buffer, key: KeyObject, saltLength = -2): Buffer {
  const bits = bitsOf(key) - 1;
  const hashed = digest(hash, data);
  const room = Math.ceil(bits / 8) - hashed.length - 2;
  const salt = seededBytes(saltLength === -1 ? hashed.length : saltLength < 0 ? room : saltLength);
  const tag = digest(hash, Buffer.alloc(8), hashed, salt);
  const block = masked(
    hash,
    Buffer.concat([Buffer.alloc(room - salt.length), Buffer.of(1), salt]),
    tag,
  );
  block[0] = (block[0] as number) & (0xff >> (-bits & 7));
  const padded = Buffer.concat([Buffer.alloc(bits % 8 === 0 ? 1 : 0), block, tag, Buffer.of(0xbc)]);
  return crypto.privateEncrypt({ key, padding: RSA_NO_PADDING }, padded);
}

interface Encryption {
  readonly key?: unknown;
  readonly padding?: number;
  readonly oaepHash?: string;
  readonly oaepLabel?: Uint8Array | string | undefined;
  readonly encoding?: BufferEncoding;
}

export function publicEncrypt(given: Encryption, data: Uint8Array | string): Buffer {
  // Node validates the arguments. Its result is random, and only its length is used.
  const real = crypto.publicEncrypt(given as never, data);
  const { padding = RSA_PKCS1_OAEP_PADDING, oaepHash: hash = 'sha1', oaepLabel = '' } = given;
  if (padding === RSA_NO_PADDING) return real;
  const bytesOf = (one: ArrayBufferView | string) =>
    ArrayBuffer.isView(one)
      ? Buffer.from(one.buffer, one.byteOffset, one.byteLength)
      : Buffer.from(one, given.encoding);
  const bytes = bytesOf(data);
  const room = real.length - bytes.length;
  let parts: Uint8Array[];
  if (padding === RSA_PKCS1_PADDING) {
    parts = [Buffer.of(0, 2), seededBytes(room - 3).map((byte) => byte || 1), Buffer.of(0), bytes];
  } else {
    const label = digest(hash, bytesOf(oaepLabel));
    const seed = seededBytes(label.length);
    const zeros = Buffer.alloc(room - 2 * label.length - 2);
    const block = masked(hash, Buffer.concat([label, zeros, Buffer.of(1), bytes]), seed);
    parts = [Buffer.of(0), masked(hash, seed, block), block];
  }
  const key = given.key === undefined ? { key: given } : given;
  return crypto.publicEncrypt({ ...key, padding: RSA_NO_PADDING } as never, Buffer.concat(parts));
}

/** Generates keys and signatures from the node's seed, because OpenSSL cannot be seeded. */
import crypto, { type JsonWebKey, type KeyObject } from 'node:crypto';
import { running } from '../../runtime.ts';
import { refusal } from '../refusal.ts';

export interface KeyOptions {
  readonly namedCurve?: string;
  readonly modulusLength?: number;
}

export const seededBytes = (size: number): Buffer =>
  Buffer.from(Array.from({ length: size }, () => running().random32() >>> 24));

const numberOf = (bytes: Buffer) => BigInt(`0x0${bytes.toString('hex')}`);
function bytesOf(value: bigint, size = Math.ceil(value.toString(16).length / 2)): Buffer {
  return Buffer.from(value.toString(16).padStart(2 * size, '0'), 'hex');
}

/** The modular inverse, by the extended Euclidean algorithm. */
function inverse(value: bigint, modulus: bigint): bigint {
  let [a, b, x, y] = [value % modulus, modulus, 1n, 0n];
  while (b !== 0n) [a, b, x, y] = [b, a % b, y, x - (a / b) * y];
  return (x + modulus) % modulus;
}

/**
 * For each curve: its JWK name, its OpenSSL name, its size in bytes, and its group order (SEC 2).
 */
const curves = [
  ['P-256', 'prime256v1', 32, 'ffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551'],
  ['P-384', 'secp384r1', 48, `${'f'.repeat(48)}c7634d81f4372ddf581a0db248b0a77aecec196accc52973`],
  ['secp256k1', 'secp256k1', 32, `${'f'.repeat(31)}ebaaedce6af48a03bbfd25e8cd0364141`],
] as const;

export const unseeded = (what: string): Error =>
  refusal(
    `${what} is not simulated, because it would differ from run to run: ` +
      'use Ed25519, X25519, P-256, P-384, secp256k1, or RSA with PKCS #1 signatures',
  );

/** Generates a secret scalar and its public point on a curve. */
function drawPoint(curve: string | undefined) {
  const found = curves.find(([crv, name]) => crv === curve || name === curve);
  if (found === undefined) throw unseeded(`the curve ${curve}`);
  const [crv, name, size, hex] = found;
  const order = BigInt(`0x${hex}`);
  const d = bytesOf((numberOf(seededBytes(size)) % (order - 1n)) + 1n, size);
  const exchange = crypto.createECDH(name);
  exchange.setPrivateKey(d);
  const point = exchange.getPublicKey();
  return { crv, size, order, d, x: point.subarray(1, size + 1), y: point.subarray(size + 1) };
}

const EXPONENT = 65_537n;
function drawPrime(bits: number): bigint {
  let prime =
    BigInt.asUintN(bits, numberOf(seededBytes(Math.ceil(bits / 8)))) |
    (3n << BigInt(bits - 2)) |
    1n;
  while (prime % EXPONENT === 1n || !crypto.checkPrimeSync(prime)) prime += 2n;
  return prime;
}

function keyOf(kind: JsonWebKey, parts: Readonly<Record<string, Buffer | bigint>>): KeyObject {
  const key = { ...kind };
  for (const [name, part] of Object.entries(parts)) {
    key[name] = (typeof part === 'bigint' ? bytesOf(part) : part).toString('base64url');
  }
  return crypto.createPrivateKey({ key, format: 'jwk' });
}

export function drawPrivateKey(type: string, options: KeyOptions = {}): KeyObject {
  if (type === 'ec') {
    const { crv, d, x, y } = drawPoint(options.namedCurve);
    return keyOf({ kty: 'EC', crv }, { d, x, y });
  }
  if (type === 'rsa') {
    const bits = (options.modulusLength ?? 2048) / 2;
    const [p, q] = [drawPrime(Math.ceil(bits)), drawPrime(Math.floor(bits))];
    const d = inverse(EXPONENT, (p - 1n) * (q - 1n));
    return keyOf(
      { kty: 'RSA' },
      { n: p * q, e: EXPONENT, d, p, q, dp: d % (p - 1n), dq: d % (q - 1n), qi: inverse(q, p) },
    );
  }
  if (type !== 'ed25519' && type !== 'x25519') throw unseeded(`a key of the type ${type}`);
  // For these two types, PKCS #8 is a fixed header followed by the secret (RFC 8410).
  const head = `302e020100300506032b65${type === 'ed25519' ? '70' : '6e'}04220420`;
  const key = Buffer.concat([Buffer.from(head, 'hex'), seededBytes(32)]);
  return crypto.createPrivateKey({ key, format: 'der', type: 'pkcs8' });
}

/** crypto.sign. ECDSA is implemented here, because each signature needs a random nonce. */
export function sign(hash: string | null | undefined, data: Buffer, given: unknown): Buffer {
  const { key: inner = given, dsaEncoding, padding } = given as Record<string, unknown>;
  if (padding === crypto.constants.RSA_PKCS1_PSS_PADDING) throw unseeded('a signature by RSA-PSS');
  const key = inner instanceof crypto.KeyObject ? inner : crypto.createPrivateKey(given as string);
  if (key.asymmetricKeyType !== 'ec') return crypto.sign(hash, data, given as string);
  const { d: nonce, x, order, size } = drawPoint(key.asymmetricKeyDetails?.namedCurve);
  const digest = crypto
    .createHash(hash ?? 'sha256')
    .update(data)
    .digest()
    .subarray(0, size);
  const secret = numberOf(Buffer.from(key.export({ format: 'jwk' }).d ?? '', 'base64url'));
  const r = numberOf(x) % order;
  const s = (inverse(numberOf(nonce), order) * (numberOf(digest) + r * secret)) % order;
  if (dsaEncoding === 'ieee-p1363') return Buffer.concat([bytesOf(r, size), bytesOf(s, size)]);
  const der = (tag: number, body: Buffer) => Buffer.concat([Buffer.of(tag, body.length), body]);
  const integers = [r, s].map((one) => der(2, bytesOf(one, (one.toString(2).length >> 3) + 1)));
  return der(0x30, Buffer.concat(integers));
}

/** Generates keys and signatures from the node's seed, because OpenSSL cannot be seeded. */
import crypto, { type KeyObject, type webcrypto } from 'node:crypto';
import { refusal } from '../refusal.ts';
import { expectInteger, expectType, wrongValue } from '../wrong-argument.ts';
import { seededBytes, signWithPss } from './padding.ts';

export interface KeyOptions {
  readonly namedCurve?: string;
  readonly modulusLength?: number;
  /** Big-endian bytes in `crypto.subtle`. */
  readonly publicExponent?: number | Uint8Array;
}

const numberOf = (bytes: Buffer) => BigInt(`0x0${bytes.toString('hex')}`);
export function bytesOf(value: bigint, size = Math.ceil(value.toString(16).length / 2)): Buffer {
  return Buffer.from(value.toString(16).padStart(2 * size, '0'), 'hex');
}

const gcd = (a: bigint, b: bigint): bigint => (b === 0n ? a : gcd(b, a % b));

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
  [
    'P-521',
    'secp521r1',
    66,
    `01${'f'.repeat(65)}a51868783bf2f966b7fcc0148f709a5d03bb5c9b8899c47aebb6fb71e91386409`,
  ],
  ['secp256k1', 'secp256k1', 32, `${'f'.repeat(31)}ebaaedce6af48a03bbfd25e8cd0364141`],
] as const;

export const unseeded = (what: string): Error =>
  refusal(
    `${what} is not simulated, because it would differ from run to run: ` +
      'use RSA, Ed25519, Ed448, X25519, X448, P-256, P-384, P-521 or secp256k1',
  );

/** The types whose keys and signatures need OpenSSL's own random numbers. */
const UNSEEDED = /^(?:rsa-pss$|dsa$|ml-|slh-)/;

/** Generates a secret scalar and its public point on a curve. */
function drawPoint(curve: string | undefined) {
  const found = curves.find(([crv, name]) => crv === curve || name === curve);
  if (found === undefined) {
    // Node throws if it does not know the curve either.
    crypto.generateKeyPairSync('ec', { namedCurve: curve as string });
    throw unseeded(`the curve ${curve}`);
  }
  const [crv, name, size, hex] = found;
  const order = BigInt(`0x${hex}`);
  const d = bytesOf((numberOf(seededBytes(size)) % (order - 1n)) + 1n, size);
  const exchange = crypto.createECDH(name);
  exchange.setPrivateKey(d);
  const point = exchange.getPublicKey();
  return { crv, size, order, d, x: point.subarray(1, size + 1), y: point.subarray(size + 1) };
}

/** Returns a prime p for which p - 1 has no factor in common with the exponent. */
function drawPrime(bits: number, exponent: bigint): bigint {
  let prime =
    BigInt.asUintN(bits, numberOf(seededBytes(Math.ceil(bits / 8)))) |
    (3n << BigInt(bits - 2)) |
    1n;
  while (gcd(prime - 1n, exponent) !== 1n || !crypto.checkPrimeSync(prime)) prime += 2n;
  return prime;
}

function keyOf(
  kind: webcrypto.JsonWebKey,
  parts: Readonly<Record<string, Buffer | bigint>>,
): KeyObject {
  const key: Record<string, unknown> = { ...kind };
  for (const [name, part] of Object.entries(parts)) {
    key[name] = (typeof part === 'bigint' ? bytesOf(part) : part).toString('base64url');
  }
  return crypto.createPrivateKey({ key, format: 'jwk' });
}

/** For these types, PKCS #8 is a fixed header followed by the secret (RFC 8410). */
const HEADERS = new Map([
  ['ed25519', '302e020100300506032b657004220420'],
  ['x25519', '302e020100300506032b656e04220420'],
  ['ed448', '3047020100300506032b6571043b0439'],
  ['x448', '3046020100300506032b656f043a0438'],
]);

export function drawPrivateKey(type: string, options: KeyOptions = {}): KeyObject {
  expectType('type', 'string', type);
  expectType('options', 'object', options);
  if (type === 'ec') {
    const { crv, d, x, y } = drawPoint(options.namedCurve);
    return keyOf({ kty: 'EC', crv }, { d, x, y });
  }
  if (type === 'rsa') {
    const { modulusLength = 0, publicExponent: given = 65_537 } = options;
    expectInteger('options.modulusLength', options.modulusLength, 0, 2 ** 32 - 1);
    const exponent = ArrayBuffer.isView(given) ? Number(numberOf(Buffer.from(given))) : given;
    expectInteger('options.publicExponent', exponent, 0, 2 ** 32 - 1);
    // Node throws for these.
    if (modulusLength < 512 || exponent < 3 || exponent % 2 === 0) {
      crypto.generateKeyPairSync(type, { modulusLength, publicExponent: exponent });
    }
    const [bits, e] = [modulusLength / 2, BigInt(exponent)];
    const [p, q] = [drawPrime(Math.ceil(bits), e), drawPrime(Math.floor(bits), e)];
    const d = inverse(e, (p - 1n) * (q - 1n));
    return keyOf(
      { kty: 'RSA' },
      { n: p * q, e, d, p, q, dp: d % (p - 1n), dq: d % (q - 1n), qi: inverse(q, p) },
    );
  }
  if (type === 'dh' || UNSEEDED.test(type)) throw unseeded(`a key of the type ${type}`);
  const header = Buffer.from(HEADERS.get(type) ?? '', 'hex');
  if (header.length === 0) throw wrongValue('type', type, 'must be a supported key type');
  const key = Buffer.concat([header, seededBytes(header.at(-1) as number)]);
  return crypto.createPrivateKey({ key, format: 'der', type: 'pkcs8' });
}

/** Node's own ECDH object, except that `generateKeys` takes the secret from the seed. */
export function createECDH(curve: string): crypto.ECDH {
  const exchange = crypto.createECDH(curve);
  const generateKeys = (...how: [crypto.BinaryToTextEncoding]) => {
    const isKnown = curves.some(([, name]) => name === curve);
    // On other curves, a secret that is shorter than a coordinate is valid.
    const size = () => (crypto.createECDH(curve).generateKeys().length - 1) / 2 - 2;
    exchange.setPrivateKey(isKnown ? drawPoint(curve).d : seededBytes(size()));
    return exchange.getPublicKey(...how);
  };
  return Object.assign(exchange, { generateKeys });
}

/** Node's own object, except that `generateKeys` takes the secret from the seed. */
export function createDiffieHellman(...given: unknown[]): crypto.DiffieHellman {
  const exchange = crypto.createDiffieHellman(...(given as [Buffer]));
  if (typeof given[0] === 'number') throw unseeded('a new prime for Diffie-Hellman');
  const { prototype } = crypto.DiffieHellman;
  let hasSecret = false;
  return Object.assign(exchange, {
    setPrivateKey(...key: [Buffer]) {
      hasSecret = true;
      return prototype.setPrivateKey.apply(exchange, key as never);
    },
    generateKeys(...how: [crypto.BinaryToTextEncoding]) {
      if (!hasSecret)
        exchange.setPrivateKey(seededBytes(Math.min(32, exchange.getPrime().length - 1)));
      return prototype.generateKeys.apply(exchange, how);
    },
  });
}

/** A group takes no secret, so this is an ordinary exchange with the group's numbers. */
export function getDiffieHellman(name: string): crypto.DiffieHellman {
  const group = crypto.getDiffieHellman(name);
  return createDiffieHellman(group.getPrime(), group.getGenerator());
}

/** crypto.sign. ECDSA is implemented here, because each signature needs a random nonce. */
export function sign(hash: string | null | undefined, data: Buffer, given: unknown): Buffer {
  // Node validates the arguments. Its signature is the result unless it is random.
  const real = crypto.sign(hash, data, given as string);
  const { key: inner = given, dsaEncoding, padding, saltLength } = given as Record<string, unknown>;
  const key = inner instanceof crypto.KeyObject ? inner : crypto.createPrivateKey(given as string);
  const type = key.asymmetricKeyType;
  if (UNSEEDED.test(type ?? '')) throw unseeded(`a signature by a key of the type ${type}`);
  if (type === 'rsa' && padding === crypto.constants.RSA_PKCS1_PSS_PADDING) {
    return signWithPss(hash ?? 'sha256', data, key, saltLength as number | undefined);
  }
  if (type !== 'ec') return real;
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
  const der = (tag: number, body: Buffer) =>
    Buffer.concat([Buffer.of(tag, ...(body.length < 128 ? [] : [0x81]), body.length), body]);
  const integers = [r, s].map((one) => der(2, bytesOf(one, (one.toString(2).length >> 3) + 1)));
  return der(0x30, Buffer.concat(integers));
}

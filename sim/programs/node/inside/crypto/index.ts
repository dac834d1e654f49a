/** node:crypto, with randomness from the node's seed. Thread-pool work takes simulated time. */
import crypto from 'node:crypto';
import { promisify } from 'node:util';
import { shapedLike } from '../../patches/swap.ts';
import { running } from '../../runtime.ts';
import { afterWork, cost, promisedWork } from '../modules/thread-pool.ts';
import { refusing } from '../refusal.ts';
import { expectFunction, expectType, outOfRange } from '../wrong-argument.ts';
import { createDiffieHellman, createECDH, getDiffieHellman } from './keys.ts';
import { drawPrivateKey, sign, unseeded, type KeyOptions } from './keys.ts';
import { publicEncrypt, seededBytes } from './padding.ts';
import { subtle } from './subtle.ts';

export { CryptoKey, SubtleCrypto } from './subtle.ts';

type Callback = (error: unknown, value?: unknown) => void;
type Work = (...given: unknown[]) => unknown;
const real = crypto as unknown as Record<string, Work>;

function fill<View extends ArrayBufferView | ArrayBuffer>(
  view: View,
  from = 0,
  size?: number,
): View {
  const it = running();
  // Let Node validate the range, which counts elements. The bytes that it writes are overwritten.
  if (from !== 0 || size !== undefined || !ArrayBuffer.isView(view))
    crypto.randomFillSync(view as Uint8Array, from, size);
  const width = (view as Partial<Uint8Array>).BYTES_PER_ELEMENT ?? 1;
  const all = ArrayBuffer.isView(view)
    ? new Uint8Array(view.buffer, view.byteOffset, view.byteLength)
    : new Uint8Array(view);
  const end = size === undefined ? all.length : (from + size) * width;
  for (let i = from * width; i < end; i++) all[i] = it.random32() >>> 24;
  return view;
}

function getRandomValues<View extends ArrayBufferView>(view: View): View {
  // Let Node validate anything unusual.
  if (!(view instanceof Uint8Array) || view.length > 65_536) crypto.getRandomValues(view as never);
  return fill(view);
}

function randomUUID(options?: crypto.RandomUUIDOptions): string {
  if (options !== undefined) crypto.randomUUID(options);
  return uuidOf(fill(Buffer.alloc(16)), 4);
}

function randomUUIDv7(options?: crypto.RandomUUIDOptions): string {
  if (options !== undefined) crypto.randomUUID(options);
  const bytes = fill(Buffer.alloc(16), 6);
  bytes.writeUIntBE(Math.floor(running().now()), 0, 6);
  return uuidOf(bytes, 7);
}

function uuidOf(bytes: Buffer, version: number): string {
  bytes[6] = ((bytes[6] as number) & 15) | (version << 4);
  bytes[8] = ((bytes[8] as number) & 63) | 128;
  const hex = bytes.toString('hex');
  return [
    hex.slice(0, 8),
    hex.slice(8, 12),
    hex.slice(12, 16),
    hex.slice(16, 20),
    hex.slice(20),
  ].join('-');
}

const WRONG_ARGUMENT =
  /^ERR_(?:INVALID_ARG|OUT_OF_RANGE|CRYPTO_INVALID_(?:DIGEST|SCRYPT|KEYLEN)|CRYPTO_SIGN_KEY)/;

/** Simulates thread-pool work: `work` runs at once, and the callback is called later. */
function withCallback(work: Work, name = 'a call of crypto', factor?: number): Work {
  return (...given) => {
    const callback = given.pop() as Callback;
    expectFunction('callback', callback);
    const answer: Callback = callback;
    let value: unknown;
    try {
      value = work(...given);
    } catch (error) {
      // Node checks the arguments before it starts the work.
      if (WRONG_ARGUMENT.test(String((error as { code?: string }).code))) throw error;
      afterWork(name, () => answer(error));
      return;
    }
    afterWork(name, () => answer(null, value), factor);
  };
}
/** For functions that are asynchronous only if given a callback, at the latest at `place`. */
function withOptionalCallback(work: Work, place: number): Work {
  const later = withCallback(work);
  return (...given) =>
    typeof given.at(-1) === 'function' || given[place] !== undefined
      ? later(...given)
      : work(...given);
}

const randomBytes: Work = (size) => {
  expectType('size', 'number', size);
  if (!(Number(size) >= 0 && Number(size) < 2 ** 31))
    throw outOfRange('size', `>= 0 && <= ${2 ** 31 - 1}`, size);
  return fill(Buffer.alloc(size as number));
};
const randomInt: Work = (first, second) => {
  // Let Node validate the arguments.
  crypto.randomInt(...((second === undefined ? [first] : [first, second]) as [number]));
  const [least, most] =
    second === undefined ? [0, first as number] : [first as number, second as number];
  return least + Math.floor(running().random() * (most - least));
};

type Encodings = Partial<Record<`${'public' | 'private'}KeyEncoding`, { format: 'jwk' }>>;

function generateKeyPairSync(type: string, options: KeyOptions & Encodings = {}) {
  const key = drawPrivateKey(type, options);
  const encoded = (one: crypto.KeyObject, how?: { format: 'jwk' }) =>
    how === undefined || how === null ? one : one.export(how);
  return {
    publicKey: encoded(crypto.createPublicKey(key), options.publicKeyEncoding),
    privateKey: encoded(key, options.privateKeyEncoding),
  };
}
function generateKeyPair(...given: unknown[]): void {
  const callback = given.pop() as Work;
  expectType('callback', 'function', callback);
  const { publicKey, privateKey } = generateKeyPairSync(...(given as [string]));
  afterWork('crypto.generateKeyPair', () => callback(null, publicKey, privateKey));
}
Object.assign(generateKeyPair, {
  [promisify.custom]: (...given: [string]) =>
    promisedWork('crypto.generateKeyPair', () => generateKeyPairSync(...given)),
});
const generateKeySync: Work = (...given) => {
  const { symmetricKeySize = 0 } = crypto.generateKeySync(
    ...(given as ['aes', { length: number }]),
  );
  return crypto.createSecretKey(seededBytes(symmetricKeySize));
};

/** Node's own Sign object, except that the final signature is deterministic. */
function createSign(hash: string): crypto.Sign {
  running().own.hasUsedKey = true;
  const signer = crypto.createSign(hash);
  const parts: Buffer[] = [];
  return Object.assign(signer, {
    update(data: string | ArrayBufferView, encoding?: BufferEncoding) {
      crypto.Sign.prototype.update.call(signer, data as string, encoding as 'utf8');
      parts.push(
        typeof data === 'string'
          ? Buffer.from(data, encoding)
          : Buffer.from(new Uint8Array(data.buffer, data.byteOffset, data.byteLength)),
      );
      return signer;
    },
    _write(data: Buffer, _encoding: string, done: () => void) {
      parts.push(data);
      done();
    },
    sign(key: unknown, encoding?: BufferEncoding | 'buffer') {
      const signature = sign(hash, Buffer.concat(parts), key);
      return !encoding || encoding === 'buffer' ? signature : signature.toString(encoding);
    },
  });
}

/** One of Node's classes, whose objects come from the function that seeds them. */
function seededClass(name: string, create: (...given: never[]) => object): Work {
  const Seeded = shapedLike(real[name] as Work, function (...given) {
    const made = create(...(given as never[]));
    // A subclass has put its prototype on `this`.
    const isConstructed = this instanceof Seeded;
    return isConstructed
      ? (Object.setPrototypeOf(made, Object.getPrototypeOf(this) as object) as object)
      : made;
  });
  return Seeded;
}

export class Crypto {
  readonly getRandomValues = getRandomValues;
  readonly randomUUID = randomUUID;
  readonly subtle = subtle;
}
export const webCrypto = new Crypto();

export const cryptoModule: Record<string, unknown> = {
  ...crypto,
  webcrypto: webCrypto,
  subtle,
  getRandomValues,
  randomUUID,
  randomUUIDv7,
  randomBytes: withOptionalCallback(randomBytes, 1),
  pseudoRandomBytes: withOptionalCallback(randomBytes, 1),
  prng: withOptionalCallback(randomBytes, 1),
  rng: withOptionalCallback(randomBytes, 1),
  fips: 0,
  getFips: () => 0,
  ...refusing('crypto', 'setEngine setFips', 'it would change the real process'),
  randomInt: withOptionalCallback(randomInt, 2),
  randomFillSync: fill,
  randomFill: withCallback(fill as Work),
  createSign,
  Sign: seededClass('Sign', createSign),
  createECDH,
  ECDH: seededClass('ECDH', createECDH),
  createDiffieHellman,
  DiffieHellman: seededClass('DiffieHellman', createDiffieHellman),
  createDiffieHellmanGroup: getDiffieHellman,
  getDiffieHellman,
  DiffieHellmanGroup: seededClass('DiffieHellmanGroup', getDiffieHellman),
  publicEncrypt,
  generateKey: withCallback(generateKeySync),
  generateKeySync,
  generateKeyPair,
  generateKeyPairSync,
  sign: withOptionalCallback(sign as Work, 3),
  verify: withOptionalCallback(crypto.verify as Work, 4),
  diffieHellman: withOptionalCallback(crypto.diffieHellman as Work, 1),
  decapsulate: withOptionalCallback(crypto.decapsulate as Work, 2),
};
for (const name of ['pbkdf2', 'scrypt', 'hkdf', 'argon2', 'checkPrime']) {
  cryptoModule[name] = withCallback(
    real[`${name}Sync`] as Work,
    `crypto.${name}`,
    cost.keyDerivation,
  );
}
for (const name of ['generatePrime', 'generatePrimeSync', 'encapsulate']) {
  cryptoModule[name] = () => {
    throw unseeded(`crypto.${name}`);
  };
}
// Looked up late: `patches/values.ts` replaces them after this file is evaluated.
for (const name of ['getHashes', 'getCiphers', 'getCurves', 'getCipherInfo']) {
  cryptoModule[name] = (...given: unknown[]) => real[name]?.(...given);
}

/** Only the holder of a key can make their results, so a Byzantine node must not reuse those. */
const KEYED = [
  [cryptoModule, ['createHmac', 'createMac', 'sign']],
  [cryptoModule, ['createCipheriv', 'privateEncrypt']],
  [subtle, ['sign', 'encrypt']],
] as const;
for (const [module, names] of KEYED) {
  for (const name of names) {
    module[name] = new Proxy(module[name] as Work, {
      apply(work, self, given: unknown[]) {
        running().own.hasUsedKey = true;
        return work.apply(self, given);
      },
    });
  }
}

/** crypto.subtle, built on the synchronous functions of node:crypto. Node's own uses threads. */
import crypto, { type CipherGCMTypes, type KeyObject, type webcrypto } from 'node:crypto';
import { types } from 'node:util';
import { promisedWork } from '../modules/thread-pool.ts';
import { refusal, refusing } from '../refusal.ts';
import { wrongType } from '../wrong-argument.ts';
import { bytesOf, drawPrivateKey, sign, type KeyOptions } from './keys.ts';
import { publicEncrypt, seededBytes } from './padding.ts';

type Bytes = ArrayBufferView | ArrayBuffer;
interface Algorithm
  extends
    KeyOptions,
    Partial<Record<'iv' | 'counter' | 'additionalData' | 'salt' | 'info' | 'label', Bytes>> {
  readonly name: string;
  readonly hash?: Named;
  readonly length?: number;
  readonly tagLength?: number;
  readonly saltLength?: number;
  readonly iterations?: number;
  readonly public?: CryptoKey;
}
type Format = 'jwk' | 'raw' | 'spki' | 'pkcs8';
type Named = Algorithm | string;
type Use = [algorithm: Named, extractable: boolean, usages: readonly string[]];

const NAMES = (
  'SHA-1 SHA-256 SHA-384 SHA-512 HMAC HKDF PBKDF2 AES-GCM AES-CBC AES-CTR AES-KW ECDSA ECDH ' +
  'RSASSA-PKCS1-v1_5 RSA-PSS RSA-OAEP Ed25519 Ed448 X25519 X448'
).split(' ');
/** Node has these too. */
const REFUSED = /^(?:SHA3-|(?:c|Turbo)SHAKE|KT\d|KMAC|AES-OCB|ChaCha20|Argon2|ML-?(?:DSA|KEM))/i;
const USE_CRYPTO = 'use the functions of node:crypto';
const unrecognized = () => new DOMException('Unrecognized algorithm name', 'NotSupportedError');

function whole(named: Named): Algorithm {
  const given = typeof named === 'string' ? { name: named } : named;
  const name = NAMES.find((one) => one.toUpperCase() === given?.name?.toUpperCase());
  if (name !== undefined) return { ...given, name };
  if (!REFUSED.test(given?.name)) throw unrecognized();
  throw refusal(`the algorithm ${given.name} of crypto.subtle is not simulated: ${USE_CRYPTO}`);
}
const hashOf = (named: Named = '') => whole(named).name.replace('-', '');
function bufferOf(bytes: Bytes = Buffer.alloc(0)): Buffer {
  if (ArrayBuffer.isView(bytes))
    return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  if (types.isAnyArrayBuffer(bytes)) return Buffer.from(bytes);
  throw wrongType('data', 'an instance of ArrayBuffer, Buffer, TypedArray, or DataView', bytes);
}

function allowedUsages(name: string): string {
  if (/KDF|ECDH|^X/.test(name)) return 'deriveKey deriveBits';
  if (name === 'AES-KW') return 'wrapKey unwrapKey';
  return /AES|OAEP/.test(name) ? 'encrypt decrypt wrapKey unwrapKey' : 'sign verify';
}

export class CryptoKey {
  readonly #object: KeyObject;
  readonly type: string;
  readonly algorithm: Algorithm;
  readonly extractable: boolean;
  readonly usages: readonly string[];

  constructor(object: KeyObject, ...[named, extractable, usages]: Use) {
    const { hash, ...algorithm } = whole(named);
    const { symmetricKeySize: size, asymmetricKeyDetails: details = {} } = object;
    const { modulusLength, publicExponent = 0n } = details;
    const allowed = allowedUsages(algorithm.name).split(' ');
    if (!usages.every((usage) => allowed.includes(usage))) {
      throw new DOMException(`Unsupported key usage for ${algorithm.name}`, 'SyntaxError');
    }
    if (algorithm.name.startsWith('AES') && ![16, 24, 32].includes(size ?? 0)) {
      throw new DOMException('Invalid key length', 'DataError');
    }
    this.#object = object;
    this.type = object.type;
    this.algorithm = {
      ...algorithm,
      ...(hash === undefined ? {} : { hash: whole(hash) }),
      ...(size === undefined ? {} : { length: 8 * size }),
      ...(modulusLength === undefined
        ? {}
        : { modulusLength, publicExponent: new Uint8Array(bytesOf(publicExponent)) }),
    };
    this.extractable = extractable;
    this.usages = usages;
  }
  get [Symbol.toStringTag](): string {
    return 'CryptoKey';
  }
  /** `KeyObject.from` */
  static objectOf(key: unknown): KeyObject {
    if (key instanceof CryptoKey) return key.#object;
    throw wrongType('key', 'an instance of CryptoKey', key);
  }
  toPublic(usages: readonly string[]): CryptoKey {
    if (this.type === 'private') {
      return new CryptoKey(crypto.createPublicKey(this.#object), this.algorithm, true, usages);
    }
    const name = this.type === 'secret' ? 'NotSupportedError' : 'InvalidAccessError';
    throw new DOMException('key must be a private key', name);
  }
  /** Returns the underlying key. Throws if it does not permit this usage. */
  open(usage: string): KeyObject {
    if (usage === 'export' ? this.extractable : this.usages.includes(usage)) return this.#object;
    throw new DOMException(`Unable to use this key to ${usage}`, 'InvalidAccessError');
  }
}

/** `KeyObject.prototype.toCryptoKey` */
export const toCryptoKey = (object: KeyObject, ...use: Use): CryptoKey =>
  new CryptoKey(object, ...use);

const isSecret = (name: string) => /^(?:HMAC|AES|PBKDF2|HKDF)/.test(name);
const bitsOf = ({ length, hash }: Algorithm) =>
  length ?? (/384|512/.test(hashOf(hash ?? 'SHA-256')) ? 1024 : 512);

/** The `alg` of an exported key (RFC 7518). Keys on curves have none. */
function jwkAlgorithm({ name, hash, length }: Algorithm): { alg?: string } {
  if (name.startsWith('AES')) return { alg: `A${length}${name.slice(4)}` };
  if (hash === undefined || name.startsWith('EC')) return {};
  const bits = hashOf(hash).slice(3);
  if (name === 'RSA-OAEP') return { alg: bits === '1' ? name : `${name}-${bits}` };
  return { alg: `${name === 'RSA-PSS' ? 'P' : name[0]}S${bits}` };
}

function imported(
  format: string,
  data: Bytes | webcrypto.JsonWebKey,
  { name, namedCurve = '' }: Algorithm,
): KeyObject {
  if (format === 'jwk') {
    const key = data as webcrypto.JsonWebKey;
    if (key.k !== undefined) return crypto.createSecretKey(key.k, 'base64url');
    return (key.d === undefined ? crypto.createPublicKey : crypto.createPrivateKey)({
      key,
      format,
    });
  }
  const key = bufferOf(data as Bytes);
  if (format === 'spki') return crypto.createPublicKey({ key, format: 'der', type: format });
  if (format === 'pkcs8') return crypto.createPrivateKey({ key, format: 'der', type: format });
  if (isSecret(name)) return crypto.createSecretKey(key);
  const text = (from: number, to?: number) => key.toString('base64url', from, to);
  const half = (key.length + 1) / 2;
  const point = name.startsWith('EC')
    ? { kty: 'EC', crv: namedCurve, x: text(1, half), y: text(half) }
    : { kty: 'OKP', crv: name, x: text(0) };
  return crypto.createPublicKey({ key: point, format: 'jwk' });
}

/** The arguments for `sign` and `verify` of node:crypto. */
function signing(named: Named, key: CryptoKey, usage: string) {
  const { name, hash, saltLength } = { ...whole(named), ...key.algorithm };
  const padding = name === 'RSA-PSS' ? crypto.constants.RSA_PKCS1_PSS_PADDING : undefined;
  const how = { key: key.open(usage), dsaEncoding: 'ieee-p1363', padding, saltLength } as const;
  return { hash: name.startsWith('Ed') ? null : hashOf(hash), how };
}
const hmac = (key: CryptoKey, usage: string, data: Bytes) =>
  crypto.createHmac(hashOf(key.algorithm.hash), key.open(usage)).update(bufferOf(data)).digest();

/** The initial value of AES key wrapping (RFC 3394). */
const WRAPPING = Buffer.alloc(8, 0xa6);

function crypt(usage: string, named: Named, key: CryptoKey, data: Bytes): Buffer {
  const { name, iv, counter, additionalData, label, tagLength = 128 } = whole(named);
  const isEncrypting = usage === 'encrypt' || usage === 'wrapKey';
  if (name !== key.algorithm.name) {
    throw new DOMException(
      'The requested operation is not valid for the provided key',
      'InvalidAccessError',
    );
  }
  if (name === 'RSA-OAEP') {
    const how = {
      key: key.open(usage),
      oaepHash: hashOf(key.algorithm.hash),
      oaepLabel: bufferOf(label),
    };
    return (isEncrypting ? publicEncrypt : crypto.privateDecrypt)(how, bufferOf(data));
  }
  const mode = name === 'AES-KW' ? 'wrap' : name.slice(4).toLowerCase();
  const kind = `aes${mode === 'wrap' ? '' : '-'}${key.algorithm.length}-${mode}` as CipherGCMTypes;
  const authTagLength = name === 'AES-GCM' ? tagLength / 8 : 0;
  const how = [
    kind,
    key.open(usage),
    bufferOf(mode === 'wrap' ? WRAPPING : (iv ?? counter)),
    { authTagLength },
  ] as const;
  const bytes = bufferOf(data);
  if (isEncrypting) {
    const cipher = crypto.createCipheriv(...how);
    if (authTagLength > 0) cipher.setAAD(bufferOf(additionalData));
    const parts = [cipher.update(bytes), cipher.final()];
    return Buffer.concat(authTagLength > 0 ? [...parts, cipher.getAuthTag()] : parts);
  }
  try {
    const decipher = crypto.createDecipheriv(...how);
    const end = bytes.length - authTagLength;
    if (authTagLength > 0)
      decipher.setAuthTag(bytes.subarray(end)).setAAD(bufferOf(additionalData));
    return Buffer.concat([decipher.update(bytes.subarray(0, end)), decipher.final()]);
  } catch {
    throw new DOMException('The data cannot be decrypted with this key', 'OperationError');
  }
}

function derive(named: Named, key: KeyObject, bits: number | null = null): Buffer {
  const { name, hash, salt, info, iterations = 1, public: other } = whole(named);
  const size = (bits ?? 0) / 8;
  if (other !== undefined) {
    const secret = crypto.diffieHellman({ privateKey: key, publicKey: other.open('export') });
    return bits === null ? secret : secret.subarray(0, size);
  }
  return name === 'HKDF'
    ? Buffer.from(crypto.hkdfSync(hashOf(hash), key, bufferOf(salt), bufferOf(info), size))
    : crypto.pbkdf2Sync(key.export(), bufferOf(salt), iterations, size, hashOf(hash));
}

const atOnce = {
  digest: (named: Named, data: Bytes) =>
    crypto.createHash(hashOf(named)).update(bufferOf(data)).digest(),
  importKey: (format: string, data: Bytes | webcrypto.JsonWebKey, ...use: Use) =>
    new CryptoKey(imported(format, data, whole(use[0])), ...use),
  exportKey(format: Format, key: CryptoKey) {
    const object = key.open('export');
    if (format === 'spki' || format === 'pkcs8')
      return object.export({ format: 'der', type: format });
    const jwk = object.export({ format: 'jwk' });
    if (format === 'jwk')
      return { key_ops: key.usages, ext: true, ...jwkAlgorithm(key.algorithm), ...jwk };
    const parts = [jwk.k, jwk.x, jwk.y].map((part = '') => Buffer.from(part, 'base64url'));
    return Buffer.concat(jwk.kty === 'EC' ? [Buffer.of(4), ...parts] : parts);
  },
  generateKey(...[named, extractable, usages]: Use) {
    const algorithm = whole(named);
    if (isSecret(algorithm.name)) {
      return new CryptoKey(
        crypto.createSecretKey(seededBytes(bitsOf(algorithm) / 8)),
        named,
        extractable,
        usages,
      );
    }
    const key = drawPrivateKey(
      algorithm.name.toLowerCase().replace(/^(rsa|ec).*/, '$1'),
      algorithm,
    );
    const open = usages.filter((usage) => ['verify', 'encrypt', 'wrapKey'].includes(usage));
    const secret = usages.filter((usage) => !open.includes(usage));
    return {
      publicKey: new CryptoKey(crypto.createPublicKey(key), named, true, open),
      privateKey: new CryptoKey(key, named, extractable, secret),
    };
  },
  getPublicKey: (key: CryptoKey, usages: readonly string[]) => key.toPublic(usages),
  sign(named: Named, key: CryptoKey, data: Bytes) {
    if (key.type === 'secret') return hmac(key, 'sign', data);
    const { hash, how } = signing(named, key, 'sign');
    return sign(hash, bufferOf(data), how);
  },
  verify(named: Named, key: CryptoKey, signature: Bytes, data: Bytes) {
    if (key.type === 'secret') return hmac(key, 'verify', data).equals(bufferOf(signature));
    const { hash, how } = signing(named, key, 'verify');
    return crypto.verify(hash, bufferOf(data), how, bufferOf(signature));
  },
  encrypt: crypt.bind(null, 'encrypt'),
  decrypt: crypt.bind(null, 'decrypt'),
  deriveBits: (named: Named, key: CryptoKey, bits?: number) =>
    derive(named, key.open('deriveBits'), bits),
  deriveKey(named: Named, key: CryptoKey, ...use: Use) {
    const bytes = derive(named, key.open('deriveKey'), bitsOf(whole(use[0])));
    return new CryptoKey(crypto.createSecretKey(bytes), ...use);
  },
  wrapKey(format: Format, key: CryptoKey, wrapping: CryptoKey, named: Named): Buffer {
    const exported = atOnce.exportKey(format, key);
    if (Buffer.isBuffer(exported)) return crypt('wrapKey', named, wrapping, exported);
    // AES-KW takes whole blocks of eight bytes.
    const text = JSON.stringify(exported);
    const size = whole(named).name === 'AES-KW' ? Math.ceil(text.length / 8) * 8 : 0;
    return crypt('wrapKey', named, wrapping, Buffer.from(text.padEnd(size)));
  },
  unwrapKey(
    format: Format,
    data: Bytes,
    wrapping: CryptoKey,
    named: Named,
    ...use: Use
  ): CryptoKey {
    const bytes = crypt('unwrapKey', named, wrapping, data);
    return atOnce.importKey(
      format,
      format === 'jwk' ? (JSON.parse(String(bytes)) as webcrypto.JsonWebKey) : bytes,
      ...use,
    );
  },
};

export class SubtleCrypto {
  [method: string]: unknown;
  static readonly supports = refusing('SubtleCrypto', 'supports', USE_CRYPTO)['supports'];
}
const WITH_KEMS = 'encapsulateBits encapsulateKey decapsulateBits decapsulateKey';
Object.assign(SubtleCrypto.prototype, refusing('crypto.subtle', WITH_KEMS, USE_CRYPTO));

export const subtle = new SubtleCrypto();
for (const [name, work] of Object.entries(atOnce)) {
  subtle[name] = (...given: unknown[]) =>
    promisedWork(`crypto.subtle.${name}`, () => {
      const result: unknown = Reflect.apply(work, null, given);
      return Buffer.isBuffer(result) ? new Uint8Array(result).buffer : result;
    });
}

/** Certificates are real, and are checked as OpenSSL checks them. Nothing is encrypted. */
import { X509Certificate } from 'node:crypto';
import type * as Fs from 'node:fs';
import { createSecureContext, DEFAULT_CIPHERS, rootCertificates } from 'node:tls';
import type { SecureContextOptions } from 'node:tls';
import { running } from '../../runtime.ts';
import { fsModule } from '../fs/index.ts';
import { refuseOptions } from '../refusal.ts';
import { wrongType } from '../wrong-argument.ts';
import { cipherNames } from './ciphers.ts';

const VERSIONS = ['TLSv1', 'TLSv1.1', 'TLSv1.2', 'TLSv1.3'];

const PEM = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g;
function certificatesIn(given: unknown): string[] {
  return [given].flat().flatMap((one) => {
    if (!one) return [];
    if (typeof one === 'string') return one.match(PEM) ?? [];
    if (ArrayBuffer.isView(one)) {
      return certificatesIn(Buffer.from(one.buffer, one.byteOffset, one.byteLength).toString());
    }
    const kinds = 'of type string or an instance of Buffer, TypedArray, or DataView';
    throw wrongType('options.ca', kinds, one);
  });
}

/** The certificate of a PKCS #12 archive and its issuer. Only OpenSSL can open the archive. */
function certificatesInArchive({ pfx, passphrase }: SecureContextOptions): string[] {
  const context = createSecureContext({ pfx, passphrase }).context as Record<
    'getCertificate' | 'getIssuer',
    () => Buffer | null
  >;
  return [context.getCertificate(), context.getIssuer()].flatMap((der) =>
    der ? [String(new X509Certificate(der))] : [],
  );
}

/** `index.ts` completes this object to the module, in which a program may assign these. */
export const defaults = {
  DEFAULT_CIPHERS,
  DEFAULT_MIN_VERSION: 'TLSv1.2',
  DEFAULT_MAX_VERSION: 'TLSv1.3',
};

function versionsOf({ minVersion, maxVersion, secureProtocol }: SecureContextOptions): string[] {
  const fixed = /^TLSv1(?:_\d)?/.exec(secureProtocol ?? '')?.[0];
  if (fixed !== undefined) return [fixed.replace('_', '.')];
  if (secureProtocol?.startsWith('TLS_')) return VERSIONS;
  const own = { ...defaults, ...running().own.patches.get(defaults) };
  const max = secureProtocol ? 'TLSv1.2' : (maxVersion ?? own.DEFAULT_MAX_VERSION);
  const least = VERSIONS.indexOf(minVersion ?? own.DEFAULT_MIN_VERSION);
  return VERSIONS.slice(least, VERSIONS.indexOf(max) + 1);
}

const CHECKED = (
  'key cert passphrase ciphers sigalgs ecdhCurve minVersion maxVersion secureProtocol ' +
  'sessionIdContext sessionTimeout ticketKeys'
).split(' ');
const valid = new Set<string>();

/** Lets OpenSSL validate keys and settings. That is slow, so valid ones are remembered. */
function validate(options: object): void {
  const set = CHECKED.flatMap((name): [string, unknown][] => {
    const value: unknown = Reflect.get(options, name);
    return value === undefined ? [] : [[name, value]];
  });
  if (set.length === 0) return;
  const key = JSON.stringify(
    set.map(([name, one]) => [name, Buffer.isBuffer(one) ? [one.toString('hex')] : one]),
  );
  if (valid.has(key)) return;
  createSecureContext({ ...Object.fromEntries(set), ca: [] });
  if (valid.size >= 1000) valid.clear();
  valid.add(key);
}

export class SecureContext {
  /**
   * Its own certificate comes first. If empty, it is treated as a service with a valid certificate.
   */
  readonly chain: readonly string[];
  /** The trusted CAs, or null for the public ones. */
  authorities: readonly string[] | null;
  readonly versions: readonly string[];
  readonly ciphers: readonly string[] | undefined;
  readonly context = {
    addCACert: (ca: unknown): void => {
      this.authorities = [...(this.authorities ?? rootCertificates), ...certificatesIn(ca)];
    },
  };

  constructor(given?: SecureContextOptions | null) {
    const options = given ?? {};
    const unknown = 'crl pskCallback requestOCSP privateKeyEngine clientCertEngine';
    refuseOptions('TLS', options, unknown, 'use cert, key and ca');
    validate(options);
    const { cert, ca, ciphers } = options;
    this.chain = options.pfx ? certificatesInArchive(options) : certificatesIn(cert);
    this.authorities = ca ? certificatesIn(ca) : null;
    // The issuer in an archive is also trusted.
    if (options.pfx && this.chain.length > 1) this.context.addCACert(this.chain[1]);
    this.versions = versionsOf(options);
    this.ciphers = cipherNames(ciphers);
  }
}

const parsed = new Map<string, X509Certificate>();
export function parse(pem: string): X509Certificate {
  if (!parsed.has(pem)) parsed.set(pem, new X509Certificate(pem));
  return parsed.get(pem) as X509Certificate;
}

function publicAuthorities(): readonly string[] {
  const { NODE_EXTRA_CA_CERTS: file } = running().own.process['env'] as NodeJS.ProcessEnv;
  const fs = fsModule as unknown as typeof Fs;
  const extra = file && fs.existsSync(file) ? certificatesIn(fs.readFileSync(file)) : [];
  return [...extra, ...rootCertificates];
}

const failure = (code: string, message: string) => Object.assign(new Error(message), { code });

/** Returns the reason why a chain is not trusted, or null if it is. */
export function verify(pems: readonly string[], { authorities }: SecureContext): Error | null {
  const sent = pems.map(parse);
  const trusted = (authorities ?? publicAuthorities()).map(parse);
  const path = sent.slice(0, 1);
  for (let last = path[0]; last !== undefined; last = path.at(-1)) {
    const child = last;
    const signs = (one: X509Certificate) => child.checkIssued(one) && child.verify(one.publicKey);
    const isSelfSigned = child.issuer === child.subject && child.verify(child.publicKey);
    if (isSelfSigned && trusted.some(({ raw }) => raw.equals(child.raw))) break;
    if (isSelfSigned) {
      return path.length === 1
        ? failure('DEPTH_ZERO_SELF_SIGNED_CERT', 'self-signed certificate')
        : failure('SELF_SIGNED_CERT_IN_CHAIN', 'self-signed certificate in certificate chain');
    }
    const issuer = [...trusted, ...sent].find((one) => !path.includes(one) && signs(one));
    if (issuer === undefined) {
      return path.length === 1
        ? failure('UNABLE_TO_VERIFY_LEAF_SIGNATURE', 'unable to verify the first certificate')
        : failure('UNABLE_TO_GET_ISSUER_CERT_LOCALLY', 'unable to get local issuer certificate');
    }
    path.push(issuer);
  }
  // `validFrom` is not checked, because a certificate made today is newer than the simulated date.
  const hasExpired = path.some(({ validTo }) => Date.parse(validTo) < running().now());
  return hasExpired ? failure('CERT_HAS_EXPIRED', 'certificate has expired') : null;
}

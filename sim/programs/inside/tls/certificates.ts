/** Certificates are real, and are checked as OpenSSL checks them. Nothing is encrypted. */
import { X509Certificate } from 'node:crypto';
import type * as Fs from 'node:fs';
import { rootCertificates, type SecureContextOptions } from 'node:tls';
import { running } from '../../runtime.ts';
import { fsModule } from '../fs/index.ts';
import { refuseOptions } from '../refusal.ts';

const VERSIONS = ['TLSv1', 'TLSv1.1', 'TLSv1.2', 'TLSv1.3'];

const PEM = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g;
const certificatesIn = (given: unknown): string[] =>
  [given].flat().flatMap((one) =>
    one
      ? (Buffer.from(one as string)
          .toString()
          .match(PEM) ?? [])
      : [],
  );

export class SecureContext {
  /**
   * Its own certificate comes first. If empty, it is treated as a service with a valid certificate.
   */
  readonly chain: readonly string[];
  /** The trusted CAs, or null for the public ones. */
  authorities: readonly string[] | null;
  readonly versions: readonly string[];
  readonly context = {
    addCACert: (ca: unknown): void => {
      this.authorities = [...(this.authorities ?? rootCertificates), ...certificatesIn(ca)];
    },
  };

  constructor(options: SecureContextOptions = {}) {
    const unknown = 'pfx crl pskCallback requestOCSP privateKeyEngine clientCertEngine';
    refuseOptions('TLS', options, unknown, 'use cert, key and ca');
    const { cert, ca, minVersion = 'TLSv1.2', maxVersion = 'TLSv1.3' } = options;
    this.chain = certificatesIn(cert);
    this.authorities = ca ? certificatesIn(ca) : null;
    this.versions = VERSIONS.slice(VERSIONS.indexOf(minVersion), VERSIONS.indexOf(maxVersion) + 1);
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

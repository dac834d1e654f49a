/** Parses an HTTP request into an S3 call: its address, headers and decoded body. */
import type { IncomingMessage } from 'node:http';
import { hostname } from 'node:os';
import { bucketInHost, parseAddress, type Address } from './address.ts';
import { checksumsIn, decodeChunks, digest } from './checksums.ts';
import type { S3Settings } from './options.ts';
import { notSimulated, S3Error, type Headers } from './reply.ts';
import type { Store } from './store.ts';

export interface Call extends Address {
  readonly method: string;
  /** Includes the trailing checksum, and the x-amz-* parameters of a presigned URL. */
  readonly headers: Headers;
  readonly body: Buffer;
  /** The URL without its query. */
  readonly location: string;
  readonly settings: S3Settings;
  readonly store: Store;
}

/** The x-amz-* headers that are simulated, or that do not affect any reply. */
const KNOWN = new RegExp(
  '^x-amz-(?:meta-.*|checksum-.*|sdk-checksum-algorithm|content-sha256|decoded-content-length|' +
    'trailer|te|date|security-token|user-agent|algorithm|credential|expires|signedheaders|' +
    'signature|acl|tagging|(?:tagging|metadata)-directive|storage-class|mp-object-size|' +
    'server-side-encryption(?:-aws-kms-key-id|-bucket-key-enabled)?|website-redirect-location|' +
    'copy-source(?:-range|-if-.*)?|(?:source-)?expected-bucket-owner|request-payer|' +
    'object-ownership)$',
);

export function refuseUnknown(headers: Headers): void {
  for (const [name, value] of Object.entries(headers)) {
    const isOff = name === 'x-amz-bucket-object-lock-enabled' && value === 'false';
    if (name.startsWith('x-amz-') && !KNOWN.test(name) && !isOff) {
      throw notSimulated(`the S3 header ${name}`);
    }
  }
}

export function readCall(
  request: IncomingMessage,
  raw: Buffer,
  settings: S3Settings,
  store: Store,
): Call {
  const { url = '', method = '' } = request;
  const sent = request.headers as Headers;
  const { host = '' } = sent;
  const hostBucket = bucketInHost(host, [settings.domain ?? hostname(), hostname()]);
  if (hostBucket === null) {
    throw notSimulated(`S3 at ${host} without the option \`domain\` (the endpoint's host name)`);
  }
  const address = parseAddress(url, hostBucket);
  if (address === null) throw new S3Error('InvalidURI');
  // The SDK presigns the checksum of an empty body, and servers ignore it.
  const inQuery = [...address.query]
    .map(([name, value]) => [name.toLowerCase(), value] as const)
    .filter(([name]) => /^x-amz-(?!checksum-(?!mode))/.test(name));
  const { body, trailers } = decodeBody(sent, raw);
  const headers = { ...Object.fromEntries(inQuery), ...sent, ...checksumsIn(trailers) };
  refuseUnknown(headers);
  const scheme = 'encrypted' in request.socket ? 'https' : 'http';
  const location = `${scheme}://${host}${url.replace(/\?.*/s, '')}`;
  return { ...address, method, headers, body, location, settings, store };
}

function decodeBody(headers: Headers, raw: Buffer): { body: Buffer; trailers: Headers } {
  const { 'x-amz-content-sha256': hash = '', 'content-md5': md5 } = headers;
  const isChunked = hash.startsWith('STREAMING-');
  const length = headers[isChunked ? 'x-amz-decoded-content-length' : 'content-length'];
  if (length === undefined && (isChunked || raw.length > 0)) {
    throw new S3Error('MissingContentLength');
  }
  const decoded = isChunked ? decodeChunks(raw) : { body: raw, trailers: {} };
  if (decoded.body.length !== Number(length ?? 0)) throw new S3Error('IncompleteBody');
  if (/^[\da-f]{64}$/.test(hash) && digest('sha256', raw).toString('hex') !== hash) {
    throw new S3Error('XAmzContentSHA256Mismatch');
  }
  if (md5 !== undefined && digest('md5', decoded.body).toString('base64') !== md5) {
    throw new S3Error('BadDigest');
  }
  return decoded;
}

/** Reads a query parameter that must be a non-negative integer. */
export function countIn({ query }: Call, name: string, fallback: number): number {
  const text = query.get(name);
  if (text === null) return fallback;
  if (!/^\d{1,10}$/.test(text)) throw new S3Error('InvalidArgument', `${name} is not a count`);
  return Number(text);
}

/** Percent-encoding as in RFC 3986. */
export const encode = (text: string): string =>
  encodeURIComponent(text).replaceAll(
    /[!'()*]/g,
    (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`,
  );

export const encodePath = (path: string): string => encode(path).replaceAll('%2F', '/');

/** Signature Version 4. Times are always checked; signatures only if the secret key is known. */
import { createHmac } from 'node:crypto';
import { digest } from './checksums.ts';
import { notSimulated, S3Error } from './reply.ts';
import { encode, encodePath, type Call } from './request.ts';

const MAX_SKEW_MS = 15 * 60_000;
const WEEK_S = 604_800;

export function checkAccess(call: Call): void {
  const { headers, query, settings } = call;
  const { authorization = '' } = headers;
  const isPresigned = query.has('X-Amz-Signature');
  if (!isPresigned && authorization === '' && !query.has('Signature')) return checkAnonymous(call);
  const algorithm = query.get('X-Amz-Algorithm') ?? authorization.split(' ', 1)[0];
  if (algorithm !== 'AWS4-HMAC-SHA256') {
    const isVersion2 = query.has('Signature') || algorithm === 'AWS';
    if (!isVersion2 || settings.secret_key !== undefined) {
      throw notSimulated('an S3 signature other than AWS4-HMAC-SHA256');
    }
    if (Number(query.get('Expires') ?? Infinity) * 1000 < Date.now()) throw expired();
    return;
  }
  const date = headers['x-amz-date'] ?? '';
  checkTime(date, isPresigned ? Number(query.get('X-Amz-Expires') ?? NaN) : null);
  if (settings.secret_key === undefined) return;
  const field = (name: string) =>
    query.get(`X-Amz-${name}`) ?? new RegExp(`${name}=([^,\\s]+)`).exec(authorization)?.[1] ?? '';
  const payload = headers['x-amz-content-sha256'] ?? 'UNSIGNED-PAYLOAD';
  const request = digest('sha256', canonicalRequest(call, field('SignedHeaders'), payload));
  const scope = field('Credential').replace(/^[^/]*\//, '');
  const text = [algorithm, date, scope, request.toString('hex')].join('\n');
  verifySignature(call, field('Credential'), text, field('Signature'));
}

const expired = () => new S3Error('AccessDenied', 'Request has expired');

/** `lifetime` is that of a presigned URL, in seconds. It is null for other requests. */
function checkTime(date: string, lifetime: number | null): void {
  const signed = Date.parse(date.replace(/^(\d{4})(\d\d)(\d\dT\d\d)(\d\d)/, '$1-$2-$3:$4:'));
  if (Number.isNaN(signed)) throw new S3Error('AccessDenied', 'x-amz-date is not valid');
  const age = Date.now() - signed;
  if (lifetime === null) {
    if (Math.abs(age) > MAX_SKEW_MS) throw new S3Error('RequestTimeTooSkewed');
    return;
  }
  if (!(lifetime >= 0 && lifetime <= WEEK_S))
    throw new S3Error('AuthorizationQueryParametersError');
  if (age < -MAX_SKEW_MS) throw new S3Error('AccessDenied', 'Request is not valid yet');
  if (age > lifetime * 1000) throw expired();
}

function canonicalRequest(call: Call, signed: string, payload: string): string {
  // The separator sorts before any character of a name.
  const parameters = [...call.query]
    .filter(([name]) => name !== 'X-Amz-Signature')
    .map(([name, value]) => `${encode(name)} ${encode(value)}`)
    .toSorted()
    .map((pair) => pair.replace(' ', '='));
  const values = new Map(Object.entries(call.headers));
  const headers = signed
    .split(';')
    .map((name) => `${name}:${values.get(name)?.trim().replaceAll(/\s+/g, ' ') ?? ''}\n`);
  const path = encodePath(call.path);
  return [call.method, path, parameters.join('&'), headers.join(''), signed, payload].join('\n');
}

export function verifySignature(call: Call, credential: string, text: string, given: string): void {
  const { access_key, secret_key } = call.settings;
  if (secret_key === undefined) return;
  const [key, ...scope] = credential.split('/');
  if (scope.length !== 4) throw new S3Error('AuthorizationHeaderMalformed');
  if (key !== access_key) throw new S3Error('InvalidAccessKeyId');
  const signature = [...scope, text].reduce(
    (secret, data) => createHmac('sha256', secret).update(data).digest(),
    Buffer.from(`AWS4${secret_key}`),
  );
  if (signature.toString('hex') !== given) throw new S3Error('SignatureDoesNotMatch');
}

export function checkAnonymous({ settings, store, method, bucket, key }: Call): void {
  if (settings.secret_key === undefined) return;
  const { objects, documents } = store.buckets.get(bucket) ?? {};
  if (['GET', 'HEAD'].includes(method) && objects?.get(key)?.isPublic === true) return;
  if (documents?.has('policy') !== true) throw new S3Error('AccessDenied');
  throw notSimulated('unsigned access to S3 under a bucket policy');
}

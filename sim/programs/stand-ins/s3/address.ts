/** Finds the bucket, key and operation of a request. The story decoder also uses this. */

export const BUCKET_NAME = /^(?!.*\.\.)(?!\d+\.\d+\.\d+\.\d+$)[a-z\d][a-z\d.-]{1,61}[a-z\d]$/;

/** The endpoints of AWS, LocalStack, Cloudflare, DigitalOcean, Google and Docker's host. */
const ENDPOINT = new RegExp(
  String.raw`^(?:(.+)\.)?(?:s3(?:[.-].+)?\.amazonaws\.com(?:\.cn)?|s3(?:\..+)?|localhost|` +
    String.raw`[^.]+\.r2\.cloudflarestorage\.com|[^.]+\.digitaloceanspaces\.com|` +
    String.raw`storage\.googleapis\.com|host\.docker\.internal)$`,
);

/**
 * Returns the bucket in a Host header, '' if the bucket is in the path, or null if that is unclear.
 */
export function bucketInHost(header: string, ownNames: readonly string[]): string | null {
  const host = header.toLowerCase().replace(/:\d+$/, '');
  for (const name of ownNames.map((one) => one.toLowerCase())) {
    if (host === name) return '';
    if (host.endsWith(`.${name}`)) return host.slice(0, -name.length - 1).replace(/\.s3$/, '');
  }
  if (/^(?:[^.]*|[\d.]+|\[.*\])$/.test(host)) return '';
  const known = ENDPOINT.exec(host);
  return known === null ? null : (known[1] ?? '');
}

export interface Address {
  readonly bucket: string;
  readonly key: string;
  /** The decoded path. It includes the bucket if the request is path-style. */
  readonly path: string;
  readonly query: URLSearchParams;
}

/** Returns null for invalid percent-encoding. Avoids `new URL`, which strips `..` from keys. */
export function parseAddress(url: string, hostBucket: string): Address | null {
  const [, encoded = '', search = ''] = /^([^?]*)\??(.*)$/s.exec(url) ?? [];
  let path: string;
  try {
    path = decodeURIComponent(encoded);
  } catch {
    return null;
  }
  const [bucket = '', ...key] = (hostBucket === '' ? path.slice(1) : hostBucket + path).split('/');
  return { bucket, key: key.join('/'), path, query: new URLSearchParams(search) };
}

/** By method, target and subresource; the names are those of the S3 API. */
const OPERATIONS = {
  'GET service': 'ListBuckets',
  'PUT bucket': 'CreateBucket',
  'HEAD bucket': 'HeadBucket',
  'DELETE bucket': 'DeleteBucket',
  'GET bucket': 'ListObjects',
  'GET bucket list-type': 'ListObjectsV2',
  'GET bucket location': 'GetBucketLocation',
  'GET bucket versioning': 'GetBucketVersioning',
  'GET bucket uploads': 'ListMultipartUploads',
  'POST bucket delete': 'DeleteObjects',
  'POST bucket': 'PostObject',
  'PUT bucket policy': 'PutBucketPolicy',
  'GET bucket policy': 'GetBucketPolicy',
  'DELETE bucket policy': 'DeleteBucketPolicy',
  'PUT bucket cors': 'PutBucketCors',
  'GET bucket cors': 'GetBucketCors',
  'DELETE bucket cors': 'DeleteBucketCors',
  'PUT object': 'PutObject',
  'PUT object copy': 'CopyObject',
  'GET object': 'GetObject',
  'HEAD object': 'HeadObject',
  'DELETE object': 'DeleteObject',
  'PUT object tagging': 'PutObjectTagging',
  'GET object tagging': 'GetObjectTagging',
  'DELETE object tagging': 'DeleteObjectTagging',
  'POST object uploads': 'CreateMultipartUpload',
  'PUT object partNumber uploadId': 'UploadPart',
  'PUT object partNumber uploadId copy': 'UploadPartCopy',
  'GET object uploadId': 'ListParts',
  'POST object uploadId': 'CompleteMultipartUpload',
  'DELETE object uploadId': 'AbortMultipartUpload',
} as const;

export type Operation = (typeof OPERATIONS)[keyof typeof OPERATIONS];

/** Parameters that may be empty. Any other empty one selects an operation, as `?acl` does. */
const ARGUMENT = /^(?:prefix|delimiter|start-after|.*marker|.*-token|response-.*|x-amz-.*)$/i;
const SELECTOR = /^(?:list-type|partNumber|uploadId|versionId|select-type|events)$/;

/** `operation` is undefined if the stand-in lacks it; `route` then describes the request. */
export function operationOf(method: string, { bucket, key, query }: Address, isCopy: boolean) {
  const selectors = [...query]
    .filter(([name, value]) => SELECTOR.test(name) || (value === '' && !ARGUMENT.test(name)))
    .map(([name]) => name)
    .toSorted();
  const target = key === '' ? (bucket === '' ? 'service' : 'bucket') : 'object';
  const route = [method, target, ...selectors, ...(isCopy ? ['copy'] : [])].join(' ');
  return { route, operation: (OPERATIONS as Readonly<Record<string, Operation>>)[route] };
}

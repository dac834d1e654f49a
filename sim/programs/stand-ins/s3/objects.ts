/** Reads, writes, copies and deletes of objects, with their conditions. */
import { parseAddress } from './address.ts';
import { checksum, checksumFields, checksumsIn, digest, PREFIX } from './checksums.ts';
import { childrenOf, notSimulated, readXml, S3Error, textOf, xmlReply } from './reply.ts';
import type { Headers, Reply } from './reply.ts';
import type { Call } from './request.ts';
import type { Attributes, Content, StoredObject } from './store.ts';

const STORED = new RegExp(
  '^(?:content-(?:type|encoding|disposition|language)|cache-control|expires|' +
    'x-amz-(?:meta-.*|storage-class|server-side-encryption.*|website-redirect-location))$',
);
const MAX_METADATA = 2048;

export function attributesOf({ headers }: Pick<Call, 'headers'>): Attributes {
  const kept = new Map(Object.entries(headers).filter(([name]) => STORED.test(name)));
  const encodings = (kept.get('content-encoding') ?? '').split(/ *, */);
  const encoding = encodings.filter((one) => one !== 'aws-chunked').join(',');
  if (encoding === '') kept.delete('content-encoding');
  else kept.set('content-encoding', encoding);
  const storageClass = kept.get('x-amz-storage-class');
  if (storageClass === 'STANDARD') kept.delete('x-amz-storage-class');
  if (storageClass === 'GLACIER' || storageClass === 'DEEP_ARCHIVE') {
    throw notSimulated(`the S3 storage class ${storageClass}`);
  }
  // Values from a URL or a form may hold characters that a header cannot.
  if ([...kept].some(([name, value]) => !isHeader(name, value))) {
    throw notSimulated('S3 metadata that is not valid in an HTTP header');
  }
  const metadata = [...kept].filter(([name]) => name.startsWith('x-amz-meta-'));
  const size = metadata.flat().join('').length - metadata.length * 'x-amz-meta-'.length;
  if (size > MAX_METADATA) throw new S3Error('MetadataTooLarge');
  return {
    headers: { 'content-type': 'binary/octet-stream', ...Object.fromEntries(kept) },
    tags: [...new URLSearchParams(headers['x-amz-tagging'])],
    isPublic: headers['x-amz-acl']?.startsWith('public-read') === true,
  };
}

const isHeader = (name: string, value: string): boolean =>
  /^[\w!#$%&'*+.^`|~-]+$/.test(name) && /^[\t\x20-\x7e\x80-\xff]*$/.test(value);

export const contentOf = (body: Buffer, checksums: Headers): Content => ({
  etag: `"${digest('md5', body).toString('hex')}"`,
  // S3 keeps whole seconds.
  modified: Math.floor(Date.now() / 1000) * 1000,
  checksums,
});

export const isoTime = (time: number): string => new Date(time).toISOString();

export const matches = (list: string, etag: string): boolean =>
  list.split(',').some((one) => ['*', etag, etag.slice(1, -1)].includes(one.trim()));

/** Checks the preconditions of a write. This happens when the whole body has arrived. */
export function checkWrite({ store, bucket, key, headers }: Call): void {
  const { 'if-match': expected, 'if-none-match': absent } = headers;
  if (absent !== undefined && absent !== '*') {
    throw notSimulated('an S3 write whose If-None-Match is not *');
  }
  if (absent === '*' && store.bucket(bucket).objects.has(key)) throw failed();
  if (expected !== undefined && !matches(expected, store.object(bucket, key).etag)) throw failed();
}

const failed = () => new S3Error('PreconditionFailed');

/** Checks the preconditions of a read in the order of RFC 9110. False means 304 Not Modified. */
function isModified({ etag, modified }: StoredObject, headers: Headers, prefix: string): boolean {
  const [match, noneMatch] = [headers[`${prefix}match`], headers[`${prefix}none-match`]];
  const time = (name: string) => Date.parse(headers[`${prefix}${name}-since`] ?? '');
  if (match === undefined ? modified > time('unmodified') : !matches(match, etag)) throw failed();
  return !(noneMatch === undefined ? modified <= time('modified') : matches(noneMatch, etag));
}

export function putObject(call: Call): Reply {
  const { store, bucket, key, body } = call;
  checkWrite(call);
  const object = { ...attributesOf(call), ...contentOf(body, checksumsIn(call.headers)) };
  store.change(bucket, { type: 'put', key, object }, body);
  return { headers: { etag: object.etag, ...object.checksums } };
}

/** Returns start and exclusive end, or null for the whole object. S3 ignores a malformed range. */
function rangeOf(header: string | undefined, size: number): [number, number] | null {
  const [, first = '', last = ''] = /^bytes=(\d*)-(\d*)$/.exec(header ?? '') ?? [];
  if (last === '' ? first === '' : Number(first) > Number(last)) return null;
  const start = first === '' ? Math.max(0, size - Number(last)) : Number(first);
  if (start >= size) throw new S3Error('InvalidRange');
  return [start, first === '' || last === '' ? size : Math.min(size, Number(last) + 1)];
}

export function getObject({ store, bucket, key, headers: asked, query }: Call): Reply {
  const object = store.object(bucket, key);
  const { etag, body, tags } = object;
  const version = { etag, 'last-modified': new Date(object.modified).toUTCString() };
  if (!isModified(object, asked, 'if-')) return { status: 304, headers: version };
  const headers: Record<string, string> = { ...object.headers, ...version };
  headers['accept-ranges'] = 'bytes';
  if (tags.length > 0) headers['x-amz-tagging-count'] = String(tags.length);
  for (const [parameter, value] of query) {
    const name = /^response-(content-.*|cache-control|expires)$/.exec(parameter)?.[1] ?? '';
    if (!STORED.test(name)) continue;
    if (!isHeader(name, value)) throw new S3Error('InvalidArgument', `${parameter} is not Latin-1`);
    headers[name] = value;
  }
  const range = rangeOf(asked['range'], body.length);
  if (range === null) {
    const checksums = asked[`${PREFIX}mode`] === 'ENABLED' ? object.checksums : {};
    return { headers: { ...headers, ...checksums }, body };
  }
  headers['content-range'] = `bytes ${range[0]}-${range[1] - 1}/${body.length}`;
  return { status: 206, headers, body: body.subarray(...range) };
}

export function copySource({ store, headers }: Call): StoredObject {
  const source = parseAddress((headers['x-amz-copy-source'] ?? '').replace(/^\/?/, '/'), '');
  if (source === null || source.key === '') throw new S3Error('InvalidArgument', 'Bad copy source');
  if (source.query.size > 0 || source.bucket.startsWith('arn:')) {
    throw notSimulated('an S3 copy from a version or an access point');
  }
  const object = store.object(source.bucket, source.key);
  if (!isModified(object, headers, 'x-amz-copy-source-if-')) throw failed();
  return object;
}

export function copyObject(call: Call): Reply {
  const { store, bucket, key, headers } = call;
  const [source, given] = [copySource(call), attributesOf(call)];
  const replaces = (what: string) => headers[`x-amz-${what}-directive`] === 'REPLACE';
  // Storage class, encryption and redirect are never copied.
  const isStorage = (name: string) => /^x-amz-(?!meta-)/.test(name);
  const storage = Object.entries(given.headers).filter(([name]) => isStorage(name));
  const changesItself =
    replaces('metadata') || storage.length > 0 || 'x-amz-storage-class' in headers;
  if (source === store.bucket(bucket).objects.get(key) && !changesItself) {
    throw new S3Error('InvalidRequest', 'A copy of an object to itself must change its metadata');
  }
  checkWrite(call);
  const copied = Object.entries(source.headers).filter(([name]) => !isStorage(name));
  const [inherited] = Object.keys(checksumsIn(source.checksums));
  const algorithm = headers[`${PREFIX}algorithm`]?.toLowerCase() ?? inherited?.slice(PREFIX.length);
  const checksums = algorithm ? { [PREFIX + algorithm]: checksum(algorithm, source.body) } : {};
  const object = {
    headers: replaces('metadata') ? given.headers : Object.fromEntries([...copied, ...storage]),
    tags: replaces('tagging') ? given.tags : source.tags,
    isPublic: given.isPublic,
    ...contentOf(source.body, checksums),
  };
  store.change(bucket, { type: 'put', key, object }, source.body);
  return copyResult('CopyObjectResult', object);
}

export const copyResult = (root: string, { etag, modified, checksums }: Content): Reply =>
  xmlReply(root, { LastModified: isoTime(modified), ETag: etag, ...checksumFields(checksums) });

export function deleteObject({ store, bucket, key, headers }: Call): Reply {
  const expected = headers['if-match'];
  if (expected !== undefined && !matches(expected, store.object(bucket, key).etag)) throw failed();
  store.change(bucket, { type: 'delete', keys: [key] });
  return { status: 204 };
}

export function deleteObjects({ store, bucket, body }: Call): Reply {
  const root = readXml(body);
  const keys = childrenOf(root, 'Object').map((one) => {
    for (const name of ['VersionId', 'ETag', 'Size', 'LastModifiedTime']) {
      if (textOf(one, name)) throw notSimulated(`${name} in DeleteObjects of S3`);
    }
    return textOf(one, 'Key') ?? '';
  });
  if (keys.length === 0 || keys.length > 1000 || keys.includes('')) {
    throw new S3Error('MalformedXML');
  }
  store.change(bucket, { type: 'delete', keys });
  const isQuiet = textOf(root, 'Quiet') === 'true';
  return xmlReply('DeleteResult', { Deleted: isQuiet ? [] : keys.map((Key) => ({ Key })) });
}

export function getTags({ store, bucket, key }: Call): Reply {
  const Tag = store.object(bucket, key).tags.map(([Key, Value]) => ({ Key, Value }));
  return xmlReply('Tagging', { TagSet: { Tag } });
}

/** PUT replaces the tags, and DELETE removes them. */
export function setTags({ store, bucket, key, method, body: xml }: Call): Reply {
  const { body, ...object } = store.object(bucket, key);
  const tags = (method === 'PUT' ? childrenOf(readXml(xml), 'TagSet') : [])
    .flatMap((set) => childrenOf(set, 'Tag'))
    .map((tag) => [textOf(tag, 'Key') ?? '', textOf(tag, 'Value') ?? ''] as const);
  store.change(bucket, { type: 'put', key, object: { ...object, tags } }, body);
  return { status: method === 'PUT' ? 200 : 204 };
}

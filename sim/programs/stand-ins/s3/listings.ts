/** Lists objects and uploads, page by page. */
import { isoTime } from './objects.ts';
import { S3Error, xmlReply, type Fields, type Reply } from './reply.ts';
import { countIn, encodePath, type Call } from './request.ts';
import { compareKeys, type Attributes } from './store.ts';

export const PAGE = 1000;
export const OWNER = { ID: 'schism', DisplayName: 'schism' };

export const storageClassOf = ({ headers }: Attributes): string =>
  headers['x-amz-storage-class'] ?? 'STANDARD';

const encoderOf = ({ query }: Call): ((key: string) => string) =>
  query.get('encoding-type') === 'url' ? (key) => encodePath(key).replaceAll('%20', '+') : String;

/**
 * One page of the sorted `items` that follow `marker`. The keys of a common prefix count as one
 * entry, and a marker at or within that prefix skips all of them.
 */
function pageOf<Item extends { key: string }>(
  call: Call,
  items: readonly Item[],
  marker: string,
  limit: number,
) {
  const [prefix, delimiter] = [call.query.get('prefix') ?? '', call.query.get('delimiter') ?? ''];
  const entries: { name: string; item?: Item }[] = [];
  for (const item of items.filter(({ key }) => key.startsWith(prefix))) {
    const end = delimiter === '' ? -1 : item.key.indexOf(delimiter, prefix.length);
    const name = end < 0 ? item.key : item.key.slice(0, end + delimiter.length);
    if (end < 0) entries.push({ name, item });
    else if (compareKeys(name, entries.at(-1)?.name ?? marker) > 0) entries.push({ name });
  }
  const page = entries.slice(0, Math.min(limit, PAGE));
  const isTruncated = limit > 0 && entries.length > page.length;
  const encoded = encoderOf(call);
  const fields: Fields = {
    Prefix: encoded(prefix),
    Delimiter: delimiter === '' ? undefined : encoded(delimiter),
    EncodingType: call.query.get('encoding-type') ?? undefined,
    IsTruncated: isTruncated,
    CommonPrefixes: page.filter(({ item }) => !item).map(({ name }) => ({ Prefix: encoded(name) })),
  };
  const found = page.flatMap(({ item }) => item ?? []);
  return { fields, found, count: page.length, last: isTruncated ? page.at(-1) : undefined };
}

function objectsAfter(call: Call, marker: string, hasOwner: boolean) {
  const objects = [...call.store.bucket(call.bucket).objects]
    .filter(([key]) => compareKeys(key, marker) > 0)
    .map(([key, object]) => ({ key, object }))
    .toSorted((one, other) => compareKeys(one.key, other.key));
  const MaxKeys = countIn(call, 'max-keys', PAGE);
  const { fields, found, count, last } = pageOf(call, objects, marker, MaxKeys);
  const Contents = found.map(({ key, object }) => ({
    Key: encoderOf(call)(key),
    LastModified: isoTime(object.modified),
    ETag: object.etag,
    Size: object.body.length,
    Owner: hasOwner ? OWNER : undefined,
    StorageClass: storageClassOf(object),
  }));
  return { fields: { Name: call.bucket, MaxKeys, ...fields, Contents }, count, next: last?.name };
}

export function listObjects(call: Call): Reply {
  const [marker, encoded] = [call.query.get('marker') ?? '', encoderOf(call)];
  const { fields, next } = objectsAfter(call, marker, true);
  // Without a delimiter, clients continue from the last key.
  const NextMarker = next !== undefined && call.query.get('delimiter') ? encoded(next) : undefined;
  return xmlReply('ListBucketResult', { ...fields, Marker: encoded(marker), NextMarker });
}

const tokenOf = (key: string): string => Buffer.from(`>${key}`).toString('base64url');

export function listObjectsV2(call: Call): Reply {
  const [token, after] = [call.query.get('continuation-token'), call.query.get('start-after')];
  const marker = token === null ? after : Buffer.from(token, 'base64url').toString().slice(1);
  if (token !== null && tokenOf(marker ?? '') !== token) {
    throw new S3Error('InvalidArgument', 'The continuation token is incorrect');
  }
  const hasOwner = call.query.get('fetch-owner') === 'true';
  const { fields, count, next } = objectsAfter(call, marker ?? '', hasOwner);
  return xmlReply('ListBucketResult', {
    ...fields,
    KeyCount: count,
    StartAfter: after ? encoderOf(call)(after) : undefined,
    ContinuationToken: token ?? undefined,
    NextContinuationToken: next === undefined ? undefined : tokenOf(next),
  });
}

export function listUploads(call: Call): Reply {
  const [marker, idMarker] = [
    call.query.get('key-marker') ?? '',
    call.query.get('upload-id-marker'),
  ];
  const uploads = [...call.store.bucket(call.bucket).uploads]
    .map(([id, upload]) => ({ id, ...upload }))
    .filter(({ key, id }) =>
      key === marker && idMarker ? id > idMarker : compareKeys(key, marker) > 0,
    )
    .toSorted((one, other) => compareKeys(one.key, other.key) || compareKeys(one.id, other.id));
  const [MaxUploads, encoded] = [countIn(call, 'max-uploads', PAGE), encoderOf(call)];
  const { fields, found, last } = pageOf(call, uploads, marker, MaxUploads);
  return xmlReply('ListMultipartUploadsResult', {
    Bucket: call.bucket,
    KeyMarker: encoded(marker),
    UploadIdMarker: idMarker ?? '',
    NextKeyMarker: encoded(last?.name ?? ''),
    NextUploadIdMarker: last?.item?.id ?? '',
    MaxUploads,
    ...fields,
    Upload: found.map(({ key, id, attributes, initiated }) => ({
      Key: encoded(key),
      UploadId: id,
      Initiator: OWNER,
      Owner: OWNER,
      StorageClass: storageClassOf(attributes),
      Initiated: isoTime(initiated),
    })),
  });
}

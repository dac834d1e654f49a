/** Multipart uploads. The object appears atomically when the upload is completed. */
import { randomBytes } from 'node:crypto';
import { checksum, checksumFields, checksumsIn, digest, PREFIX } from './checksums.ts';
import { OWNER, PAGE, storageClassOf } from './listings.ts';
import { attributesOf, checkWrite, contentOf, copyResult, copySource } from './objects.ts';
import { isoTime, matches } from './objects.ts';
import { childrenOf, readXml, S3Error, textOf, xmlReply } from './reply.ts';
import type { Headers, Reply } from './reply.ts';
import { countIn, type Call } from './request.ts';
import type { Content, Part, Upload } from './store.ts';

/** The minimum size of every part but the last. */
const MIN_PART_BYTES = 5 * 1024 * 1024;
const MAX_PARTS = 10_000;

const idOf = ({ query }: Call): string => query.get('uploadId') ?? '';

function uploadOf(call: Call): Upload {
  const upload = call.store.bucket(call.bucket).uploads.get(idOf(call));
  if (upload?.key !== call.key) throw new S3Error('NoSuchUpload');
  return upload;
}

export function createUpload(call: Call): Reply {
  const { store, bucket, key, headers } = call;
  const algorithm = headers[`${PREFIX}algorithm`]?.toLowerCase();
  const isFullChecksum = headers[`${PREFIX}type`] === 'FULL_OBJECT' || algorithm === 'crc64nvme';
  const initiated = Date.now();
  // Listings sort by id, and the uploads of a key must appear in the order of their start.
  const id = initiated.toString(16).padStart(12, '0') + randomBytes(10).toString('hex');
  const upload = { key, attributes: attributesOf(call), initiated, algorithm, isFullChecksum };
  store.change(bucket, { type: 'begin', id, upload });
  const echo = algorithm === undefined ? {} : { [`${PREFIX}algorithm`]: algorithm.toUpperCase() };
  return xmlReply(
    'InitiateMultipartUploadResult',
    { Bucket: bucket, Key: key, UploadId: id },
    echo,
  );
}

function storePart(call: Call, body: Buffer): Content {
  const { algorithm } = uploadOf(call);
  const number = countIn(call, 'partNumber', 0);
  if (number < 1 || number > MAX_PARTS) {
    throw new S3Error('InvalidArgument', `The part number must be between 1 and ${MAX_PARTS}`);
  }
  const sent = checksumsIn(call.headers);
  if (algorithm !== undefined && Object.keys(sent).some((name) => name !== PREFIX + algorithm)) {
    throw new S3Error('InvalidRequest', `The upload was created with the checksum ${algorithm}`);
  }
  const computed =
    algorithm === undefined ? sent : { [PREFIX + algorithm]: checksum(algorithm, body) };
  const part = contentOf(body, computed);
  call.store.change(call.bucket, { type: 'part', id: idOf(call), number, part }, body);
  return part;
}

export function uploadPart(call: Call): Reply {
  const { etag, checksums } = storePart(call, call.body);
  return { headers: { etag, ...checksums } };
}

export function copyPart(call: Call): Reply {
  const { body } = copySource(call);
  const range = call.headers['x-amz-copy-source-range'];
  if (range === undefined) return copyResult('CopyPartResult', storePart(call, body));
  const [, first = NaN, last = NaN] = /^bytes=(\d+)-(\d+)$/.exec(range)?.map(Number) ?? [];
  if (!(first <= last && last < body.length)) {
    throw new S3Error('InvalidArgument', `The range is not within the ${body.length} bytes`);
  }
  return copyResult('CopyPartResult', storePart(call, body.subarray(first, last + 1)));
}

function chosenParts(call: Call, upload: Upload): Part[] {
  const listed = childrenOf(readXml(call.body), 'Part');
  const numbers = listed.map((one) => Number(textOf(one, 'PartNumber')));
  if (listed.length === 0 || !numbers.every(Number.isInteger)) throw new S3Error('MalformedXML');
  if (numbers.some((number, index) => number <= (numbers[index - 1] ?? -1))) {
    throw new S3Error('InvalidPartOrder');
  }
  const parts = listed.map((one, index) => {
    const part = upload.parts.get(numbers[index] ?? 0);
    if (!part || !matches(textOf(one, 'ETag') ?? '', part.etag)) throw new S3Error('InvalidPart');
    for (const [name, value] of Object.entries(checksumFields(part.checksums))) {
      const given = textOf(one, name);
      if (given === undefined && upload.algorithm !== undefined && !upload.isFullChecksum) {
        throw new S3Error('InvalidRequest', `Each part of this upload needs its ${name}`);
      }
      if (given !== undefined && given !== value) throw new S3Error('InvalidPart');
    }
    return part;
  });
  if (parts.slice(0, -1).some(({ body }) => body.length < MIN_PART_BYTES)) {
    throw new S3Error('EntityTooSmall');
  }
  return parts;
}

function checksumsOfWhole(upload: Upload, parts: readonly Part[], body: Buffer): Headers {
  const { algorithm, isFullChecksum } = upload;
  if (algorithm === undefined) return {};
  const [name, type] = [PREFIX + algorithm, `${PREFIX}type`];
  if (isFullChecksum) return { [name]: checksum(algorithm, body), [type]: 'FULL_OBJECT' };
  const each = parts.map(({ checksums }) => Buffer.from(checksums[name] ?? '', 'base64'));
  const composite = `${checksum(algorithm, Buffer.concat(each))}-${parts.length}`;
  return { [name]: composite, [type]: 'COMPOSITE' };
}

export function completeUpload(call: Call): Reply {
  const { store, bucket, key, headers } = call;
  const uploadId = idOf(call);
  // A retry after a lost reply succeeds, as on AWS.
  if (store.bucket(bucket).objects.get(key)?.uploadId !== uploadId) {
    const upload = uploadOf(call);
    const parts = chosenParts(call, upload);
    checkWrite(call);
    const body = Buffer.concat(parts.map((part) => part.body));
    const checksums = checksumsOfWhole(upload, parts, body);
    for (const [name, value] of Object.entries(checksumsIn(headers))) {
      const actual = checksums[name] ?? checksum(name.slice(PREFIX.length), body);
      if (actual.split('-')[0] !== value.split('-')[0]) throw new S3Error('BadDigest');
    }
    if (Number(headers['x-amz-mp-object-size'] ?? body.length) !== body.length) {
      throw new S3Error('InvalidRequest', 'x-amz-mp-object-size is not the size of the parts');
    }
    const hashes = Buffer.concat(parts.map(({ etag }) => Buffer.from(etag.slice(1, -1), 'hex')));
    const etag = `"${digest('md5', hashes).toString('hex')}-${parts.length}"`;
    // On AWS, Last-Modified is the start of the upload.
    const modified = Math.floor(upload.initiated / 1000) * 1000;
    const object = { ...upload.attributes, etag, modified, checksums, uploadId };
    store.change(bucket, { type: 'put', key, object }, body);
  }
  const { etag, checksums } = store.object(bucket, key);
  const fields = { Location: call.location, Bucket: bucket, Key: key, ETag: etag };
  return xmlReply('CompleteMultipartUploadResult', { ...fields, ...checksumFields(checksums) });
}

export function abortUpload(call: Call): Reply {
  uploadOf(call);
  call.store.change(call.bucket, { type: 'abort', id: idOf(call) });
  return { status: 204 };
}

export function listParts(call: Call): Reply {
  const { parts, attributes } = uploadOf(call);
  const [marker, limit] = [
    countIn(call, 'part-number-marker', 0),
    countIn(call, 'max-parts', PAGE),
  ];
  const rest = [...parts].filter(([number]) => number > marker).toSorted(([a], [b]) => a - b);
  const page = rest.slice(0, Math.min(limit, PAGE));
  return xmlReply('ListPartsResult', {
    Bucket: call.bucket,
    Key: call.key,
    UploadId: idOf(call),
    Initiator: OWNER,
    Owner: OWNER,
    StorageClass: storageClassOf(attributes),
    PartNumberMarker: marker,
    NextPartNumberMarker: page.at(-1)?.[0] ?? 0,
    MaxParts: limit,
    IsTruncated: rest.length > page.length,
    Part: page.map(([PartNumber, { modified, etag, body, checksums }]) => ({
      PartNumber,
      LastModified: isoTime(modified),
      ETag: etag,
      Size: body.length,
      ...checksumFields(checksums),
    })),
  });
}

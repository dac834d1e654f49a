// Calls S3 through the AWS SDK and prints each result. It runs on plain Node and in a simulation.
import { createHash } from 'node:crypto';
import { Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { GetObjectCommand, PutObjectCommand, S3 } from '@aws-sdk/client-s3';
import { Upload } from '@aws-sdk/lib-storage';
import { createPresignedPost } from '@aws-sdk/s3-presigned-post';
import { getSignedUrl } from '@aws-sdk/s3-request-presigner';

const connect = (accessKeyId, secretAccessKey) =>
  new S3({
    endpoint: process.env.ENDPOINT,
    region: 'us-east-1',
    forcePathStyle: true,
    credentials: { accessKeyId, secretAccessKey },
  });
const s3 = connect('tester', 'test-secret');
const Bucket = 'files';
const at = (Key, rest) => ({ Bucket, Key, ...rest });

async function show(name, call, pick = () => 'ok') {
  const failure = (error) => `${error.$metadata?.httpStatusCode} ${error.name}`;
  console.log(`${name} = ${JSON.stringify(await call.then(pick).catch(failure))}`);
}
const fields = (names) => (result) => names.split(' ').map((name) => result[name] ?? null);
const read = async (got) => [await got.Body.transformToString(), got.ContentRange, got.ETag];
const get = (name, Key, rest) => show(name, s3.getObject(at(Key, rest)), read);
const put = (name, Key, rest) => show(name, s3.putObject(at(Key, rest)), fields('ETag'));
const described = fields('ContentType ContentLength CacheControl ContentEncoding Metadata');
const answer = async (got) => [got.status, /<Code>(\w+)/.exec(await got.text())?.[1]];

await show('missing bucket', s3.headBucket({ Bucket }));
await put('put without bucket', 'a', { Body: 'x' });
await show('create bucket', s3.createBucket({ Bucket }));
await show('create it again', s3.createBucket({ Bucket }));
await show('bad bucket name', s3.createBucket({ Bucket: 'A_b' }));
await show('buckets', s3.listBuckets({}), ({ Buckets }) => Buckets.map(({ Name }) => Name));
await show('location', s3.getBucketLocation({ Bucket }), fields('LocationConstraint'));
await show('versioning', s3.getBucketVersioning({ Bucket }), fields('Status'));
await show('no policy', s3.getBucketPolicy({ Bucket }));
await show('wrong secret', connect('tester', 'other').listObjectsV2({ Bucket }));
await show('wrong key', connect('other', 'test-secret').listObjectsV2({ Bucket }));

const about = { ContentType: 'text/plain', CacheControl: 'no-cache', Metadata: { Owner: 'a b' } };
await put('put', 'digits', { Body: '0123456789', Tagging: 'k=v%201', ...about });
const { ETag, LastModified } = await s3.headObject(at('digits'));
await show('head', s3.headObject(at('digits')), described);
await get('get', 'digits');
await get('get missing', 'none');
await show('head missing', s3.headObject(at('none')));
for (const range of ['2-4', '7-', '-3', '-30', '5-99', '10-', '0-0', '-0', 'x']) {
  await get(`range ${range}`, 'digits', { Range: `bytes=${range}` });
}
await put('put empty', 'empty', { Body: '' });
await get('get empty', 'empty');
await get('range of empty', 'empty', { Range: 'bytes=0-1' });
const [earlier, later] = [-5000, 5000].map((ms) => new Date(+LastModified + ms));
await get('if-match', 'digits', { IfMatch: ETag });
await get('if-match other', 'digits', { IfMatch: '"0"' });
await get('if-none-match', 'digits', { IfNoneMatch: ETag });
await get('modified since earlier', 'digits', { IfModifiedSince: earlier });
await get('modified since then', 'digits', { IfModifiedSince: LastModified });
await get('unmodified since earlier', 'digits', { IfUnmodifiedSince: earlier });
await get('unmodified since later', 'digits', { IfUnmodifiedSince: later });
await get('if-match beats the date', 'digits', { IfMatch: ETag, IfUnmodifiedSince: earlier });
await show('override', s3.getObject(at('empty', { ResponseContentType: 'a/b' })), described);
await show('tags', s3.getObjectTagging(at('digits')), fields('TagSet'));
const Tagging = { TagSet: [{ Key: 'x', Value: 'y z' }] };
await show('set tags', s3.putObjectTagging(at('digits', { Tagging })));
await show('new tags', s3.getObjectTagging(at('digits')), fields('TagSet'));

await put('create once', 'lock', { Body: 'a', IfNoneMatch: '*' });
await put('create twice', 'lock', { Body: 'b', IfNoneMatch: '*' });
const lock = await s3.headObject(at('lock'));
await put('swap', 'lock', { Body: 'c', IfMatch: lock.ETag });
await put('stale swap', 'lock', { Body: 'd', IfMatch: lock.ETag });
await get('after swaps', 'lock');
await put('swap missing', 'gone', { Body: 'e', IfMatch: lock.ETag });
await s3.deleteObject(at('gone'));

for (const ChecksumAlgorithm of ['CRC32', 'CRC32C', 'CRC64NVME', 'SHA1', 'SHA256']) {
  const Body = Readable.from(['a', 'b', 'c'].map((one) => Buffer.alloc(9000, one)));
  const sent = { Body, ContentLength: 27_000, ChecksumAlgorithm, ContentType: 'a/b' };
  await put(`stream ${ChecksumAlgorithm}`, 'stream', sent);
  const got = s3.getObject(at('stream', { ChecksumMode: 'ENABLED' }));
  await show(`checksum ${ChecksumAlgorithm}`, got, async (result) => [
    (await result.Body.transformToByteArray()).length,
    result[`Checksum${ChecksumAlgorithm}`],
    result.ContentEncoding,
  ]);
}
await put('wrong checksum', 'bad', { Body: 'x', ChecksumCRC32: 'AAAAAA==' });
await put('wrong md5', 'bad', { Body: 'x', ContentMD5: '1B2M2Y8AsgTpgAmY7PhCfg==' });
await put('long key', 'k/'.repeat(513), { Body: 'x' });
await put('large metadata', 'bad', { Body: 'x', Metadata: { a: 'x'.repeat(3000) } });

const copy = (name, Key, rest) =>
  show(name, s3.copyObject(at(Key, { CopySource: 'files/digits', ...rest })), (result) => [
    result.CopyObjectResult.ETag,
  ]);
await copy('copy', 'copy');
await show('copied metadata', s3.headObject(at('copy')), described);
await copy('copy, replace', 'copy', { MetadataDirective: 'REPLACE', ContentType: 'a/b' });
await show('replaced metadata', s3.headObject(at('copy')), described);
await copy('copy to itself', 'digits');
await copy('copy missing', 'copy', { CopySource: 'files/none' });
await copy('copy if-match', 'copy', { CopySourceIfMatch: '"0"' });
await copy('copy if-none-match', 'copy', { CopySourceIfNoneMatch: ETag });

const keys = ['l/a/1', 'l/a/2', 'l/b', 'l/c/d/1', 'l/d +&<%(é)', 'l/e/1', 'l/\uFF21', 'l/😀'];
keys.push('l/f');
for (const key of keys) await s3.putObject(at(key, { Body: key }));
await get('odd key', keys[4]);
const page = (result) => [
  (result.Contents ?? []).map(({ Key, Size }) => `${Key} ${Size}`),
  (result.CommonPrefixes ?? []).map(({ Prefix }) => Prefix),
  result.IsTruncated,
  result.KeyCount,
];
for (const Delimiter of [undefined, '/']) {
  const asked = { Bucket, Prefix: 'l/', Delimiter, MaxKeys: 2 };
  for (let count = 0, result; result?.IsTruncated !== false; count++) {
    const call = s3.listObjectsV2({ ...asked, ContinuationToken: result?.NextContinuationToken });
    await show(`v2 ${Delimiter} page ${count}`, call, page);
    result = await call;
  }
  for (let count = 0, result; result?.IsTruncated !== false; count++) {
    const call = s3.listObjects({
      ...asked,
      Marker: result?.NextMarker ?? result?.Contents.at(-1).Key,
    });
    await show(`v1 ${Delimiter} page ${count}`, call, page);
    result = await call;
  }
}
const list = (name, rest) => show(name, s3.listObjectsV2({ Bucket, Prefix: 'l/', ...rest }), page);
await list('start after', { StartAfter: 'l/a/1', Delimiter: '/' });
await list('no match', { Prefix: 'zz' });
await list('no keys', { MaxKeys: 0 });
await list('encoded', { Prefix: 'l/d', EncodingType: 'url' });
await list('top', { Prefix: '', Delimiter: '/' });
await list('bad token', { ContinuationToken: '!' });
const Delete = { Objects: [...keys, 'none'].map((Key) => ({ Key })) };
await show('delete many', s3.deleteObjects({ Bucket, Delete }), fields('Deleted'));
await list('after deleting');
await show('delete missing', s3.deleteObject(at('none')));
await show('delete full bucket', s3.deleteBucket({ Bucket }));

const begin = async (Key) =>
  at(Key, { UploadId: (await s3.createMultipartUpload(at(Key))).UploadId });
const part = async (upload, PartNumber, Body) => ({
  PartNumber,
  ETag: (await s3.uploadPart({ ...upload, PartNumber, Body })).ETag,
});
const complete = (name, upload, Parts, rest) => {
  const call = s3.completeMultipartUpload({ ...upload, MultipartUpload: { Parts }, ...rest });
  return show(name, call, fields('ETag Key'));
};
const upload = await begin('parts');
const [one, two] = [await part(upload, 1, 'one'), await part(upload, 2, 'two')];
await show('parts', s3.listParts({ ...upload, MaxParts: 1 }), (result) => [
  result.Parts.map(fields('PartNumber ETag Size')),
  ...fields('IsTruncated NextPartNumberMarker')(result),
]);
const uploads = (result) => result.Uploads?.map(({ Key }) => Key) ?? [];
await show('uploads', s3.listMultipartUploads({ Bucket, Prefix: 'parts' }), uploads);
await get('before completion', 'parts');
await complete('small part', upload, [one, two]);
await complete('wrong order', upload, [two, one]);
await complete('wrong etag', upload, [{ ...one, ETag: two.ETag }]);
await complete('complete', upload, [two]);
await complete('complete again', upload, [two]);
await get('after completion', 'parts');
const second = await begin('parts');
const source = { PartNumber: 1, CopySource: 'files/digits', CopySourceRange: 'bytes=2-5' };
const { CopyPartResult } = await s3.uploadPartCopy({ ...second, ...source });
const copied = [{ PartNumber: 1, ETag: CopyPartResult.ETag }];
await complete('complete if absent', second, copied, { IfNoneMatch: '*' });
await complete('complete a copy', second, copied);
await get('copied part', 'parts');
const third = await begin('parts');
await show('abort', s3.abortMultipartUpload(third));
await show('part after abort', part(third, 1, 'x'));
await show('no uploads', s3.listMultipartUploads({ Bucket, Prefix: 'parts' }), uploads);
const params = at('large', { Body: Buffer.alloc(5 * 1024 * 1024 + 9, 'abc') });
await show('large', new Upload({ client: s3, params }).done(), fields('ETag ChecksumCRC32'));
await show('read large', s3.getObject(at('large')), async ({ Body }) =>
  createHash('md5')
    .update(await Body.transformToByteArray())
    .digest('hex'),
);

const putUrl = await getSignedUrl(s3, new PutObjectCommand(at('a b', { Metadata: { a: '1' } })));
await show('presigned put', fetch(putUrl, { method: 'PUT', body: 'signed' }), answer);
await show('presigned metadata', s3.headObject(at('a b')), described);
const getUrl = await getSignedUrl(s3, new GetObjectCommand(at('a b')), { expiresIn: 3 });
await show('presigned get', fetch(getUrl), (got) => got.text());
await show('presigned, other key', fetch(getUrl.replace('a%20b', 'digits')), answer);
await show('unsigned', fetch(getUrl.replace(/\?.*/, '')), answer);
await sleep(4000);
await show('presigned, expired', fetch(getUrl), answer);
const Conditions = [['content-length-range', 1, 5]];
const post = await createPresignedPost(s3, at('form/${filename}', { Conditions }));
for (const [name, content, changed] of [
  ['form', 'abc'],
  ['form too large', 'abcdef'],
  ['form, other key', 'abc', { key: 'digits' }],
]) {
  const body = new FormData();
  for (const entry of Object.entries({ ...post.fields, ...changed })) body.append(...entry);
  body.append('file', new Blob([content]), 'f.txt');
  await show(name, fetch(post.url, { method: 'POST', body }), answer);
}
await get('from the form', 'form/f.txt');
console.log('end = true');

/**
 * An object store with the HTTP API of S3. Each call takes effect as soon as its body has arrived.
 */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { serveHttp } from '../ports.ts';
import { checkAccess } from './access.ts';
import { BUCKET_NAME, operationOf, type Operation } from './address.ts';
import { createBucket, deleteBucket, document, listBuckets } from './buckets.ts';
import { verifyChecksums } from './checksums.ts';
import { postObject } from './form.ts';
import { listObjects, listObjectsV2, listUploads } from './listings.ts';
import { abortUpload, completeUpload, copyPart, createUpload } from './multipart.ts';
import { listParts, uploadPart } from './multipart.ts';
import { copyObject, deleteObject, deleteObjects, getObject, getTags } from './objects.ts';
import { putObject, setTags } from './objects.ts';
import type { S3Settings } from './options.ts';
import { answerTest } from './questions.ts';
import { notSimulated, S3Error, xmlReply, type Reply } from './reply.ts';
import { readCall, type Call } from './request.ts';
import { Store } from './store.ts';

const HANDLERS: Readonly<Record<Operation, (call: Call) => Reply | Promise<Reply>>> = {
  ListBuckets: listBuckets,
  CreateBucket: createBucket,
  HeadBucket: () => ({}),
  DeleteBucket: deleteBucket,
  ListObjects: listObjects,
  ListObjectsV2: listObjectsV2,
  GetBucketLocation: () => xmlReply('LocationConstraint', ''),
  GetBucketVersioning: () => xmlReply('VersioningConfiguration', ''),
  ListMultipartUploads: listUploads,
  DeleteObjects: deleteObjects,
  PostObject: postObject,
  PutBucketPolicy: document,
  GetBucketPolicy: document,
  DeleteBucketPolicy: document,
  PutBucketCors: document,
  GetBucketCors: document,
  DeleteBucketCors: document,
  PutObject: putObject,
  CopyObject: copyObject,
  GetObject: getObject,
  HeadObject: getObject,
  DeleteObject: deleteObject,
  PutObjectTagging: setTags,
  GetObjectTagging: getTags,
  DeleteObjectTagging: setTags,
  CreateMultipartUpload: createUpload,
  UploadPart: uploadPart,
  UploadPartCopy: copyPart,
  ListParts: listParts,
  CompleteMultipartUpload: completeUpload,
  AbortMultipartUpload: abortUpload,
};

/** The health checks of MinIO and LocalStack. */
const HEALTH = /^\/(?:minio\/health\/\w+|_localstack\/health)$/;
/** Node's default of 5 s would close idle connections sooner than S3 does. */
const IDLE_MS = 20_000;

export function start(settings: S3Settings): void {
  const store = new Store(settings.directory, settings.buckets);
  answerTest(store);
  const answer = async (request: IncomingMessage, raw: Buffer): Promise<Reply> => {
    if (HEALTH.test(request.url ?? '')) return {};
    try {
      return await perform(readCall(request, raw, settings, store));
    } catch (error) {
      if (error instanceof S3Error) return error.reply;
      // A disk error ends the process, and the client gets no reply.
      throw error;
    }
  };
  const servers = serveHttp(settings, (request, response) => {
    const chunks: Buffer[] = [];
    request.on('data', (chunk: Buffer) => chunks.push(chunk));
    request.on('end', () => {
      void answer(request, Buffer.concat(chunks)).then((reply) => send(response, reply));
    });
  });
  for (const server of servers) server.keepAliveTimeout = IDLE_MS;
}

function perform(call: Call): Reply | Promise<Reply> {
  const { method, bucket, key, headers, store } = call;
  // LocalStack has the other services of AWS on the same port.
  const scope = /\/([\w-]+)\/aws4_request/.exec(headers['authorization'] ?? '');
  if (scope !== null && scope[1] !== 's3') throw notSimulated(`the AWS service ${scope[1]}`);
  const { operation, route } = operationOf(method, call, 'x-amz-copy-source' in headers);
  if (operation === undefined) throw notSimulated(`the S3 request "${route}"`);
  if (operation !== 'PostObject') checkAccess(call);
  if (operation !== 'ListBuckets') {
    if (!BUCKET_NAME.test(bucket)) throw new S3Error('InvalidBucketName');
    if (operation !== 'CreateBucket') store.bucket(bucket);
  }
  if (Buffer.byteLength(key) > 1024) throw new S3Error('KeyTooLongError');
  // The checksum in CompleteMultipartUpload is that of the object.
  if (operation !== 'CompleteMultipartUpload') verifyChecksums(headers, call.body);
  return HANDLERS[operation](call);
}

function send(response: ServerResponse, { status = 200, headers, body = '' }: Reply): void {
  const bytes = Buffer.from(body);
  const length = status === 204 || status === 304 ? {} : { 'content-length': bytes.length };
  response.writeHead(status, { ...headers, ...length }).end(bytes);
}

/** Bucket operations, including the policy and CORS documents that services set at startup. */
import { OWNER } from './listings.ts';
import { isoTime } from './objects.ts';
import { notSimulated, S3Error, xmlReply, type Reply } from './reply.ts';
import type { Call } from './request.ts';
import { compareKeys } from './store.ts';

export function listBuckets({ store, query }: Call): Reply {
  if (query.has('max-buckets')) throw notSimulated('paging in ListBuckets of S3');
  const Bucket = [...store.buckets]
    .filter(([name]) => name.startsWith(query.get('prefix') ?? ''))
    .toSorted(([one], [other]) => compareKeys(one, other))
    .map(([Name, { created }]) => ({ Name, CreationDate: isoTime(created) }));
  return xmlReply('ListAllMyBucketsResult', { Owner: OWNER, Buckets: { Bucket } });
}

export function createBucket({ store, bucket }: Call): Reply {
  if (store.buckets.has(bucket)) throw new S3Error('BucketAlreadyOwnedByYou');
  store.change(bucket, { type: 'create-bucket' });
  return { headers: { location: `/${bucket}` } };
}

export function deleteBucket({ store, bucket }: Call): Reply {
  if (store.bucket(bucket).objects.size > 0) throw new S3Error('BucketNotEmpty');
  store.change(bucket, { type: 'delete-bucket' });
  return { status: 204 };
}

/** The policy and the CORS rules are stored and returned, but not enforced. */
export function document({ store, bucket, method, query, body }: Call): Reply {
  const name = query.has('policy') ? 'policy' : 'cors';
  if (method === 'GET') {
    const text = store.bucket(bucket).documents.get(name);
    if (text !== undefined) return { body: text };
    throw new S3Error(name === 'policy' ? 'NoSuchBucketPolicy' : 'NoSuchCORSConfiguration');
  }
  const text = method === 'PUT' ? body.toString() : null;
  if (text?.includes('"Deny"') === true) throw notSimulated('an S3 bucket policy with Deny');
  store.change(bucket, { type: 'document', name, text });
  return { status: name === 'cors' && method === 'PUT' ? 200 : 204 };
}

/** Buckets, objects and uploads. Each change is synced to a journal before it becomes visible. */
import { join } from 'node:path';
import { Journal } from '../durable.ts';
import { S3Error, type Headers } from './reply.ts';

/** The metadata that a client sets when it writes an object. */
export interface Attributes {
  /** Content-Type, x-amz-meta-* and the other headers that a GET returns. */
  readonly headers: Headers;
  readonly tags: readonly (readonly [key: string, value: string])[];
  readonly isPublic: boolean;
}

export interface Content {
  readonly etag: string;
  readonly modified: number;
  /** The x-amz-checksum-* headers. */
  readonly checksums: Headers;
}

interface Description extends Attributes, Content {
  /** The multipart upload that created the object. */
  readonly uploadId?: string;
}

export type StoredObject = Description & { readonly body: Buffer };
export type Part = Content & { readonly body: Buffer };

interface UploadStart {
  readonly key: string;
  readonly attributes: Attributes;
  readonly initiated: number;
  readonly algorithm: string | undefined;
  readonly isFullChecksum: boolean;
}

export type Upload = UploadStart & { readonly parts: Map<number, Part> };

export interface Bucket {
  readonly created: number;
  readonly objects: Map<string, StoredObject>;
  readonly uploads: Map<string, Upload>;
  /** The policy and the CORS rules, as they were sent. */
  readonly documents: Map<string, string>;
}

type Change =
  | { readonly type: 'create-bucket' | 'delete-bucket' }
  | { readonly type: 'document'; readonly name: string; readonly text: string | null }
  | { readonly type: 'put'; readonly key: string; readonly object: Description }
  | { readonly type: 'delete'; readonly keys: readonly string[] }
  | { readonly type: 'begin'; readonly id: string; readonly upload: UploadStart }
  | { readonly type: 'part'; readonly id: string; readonly number: number; readonly part: Content }
  | { readonly type: 'abort'; readonly id: string };

type Entry = readonly [bucket: string, time: number, change: Change];

const emptyBucket = (created: number): Bucket => ({
  created,
  objects: new Map(),
  uploads: new Map(),
  documents: new Map(),
});

/** S3 lists keys in the order of their UTF-8 bytes. */
export const compareKeys = (one: string, other: string): number =>
  Buffer.compare(Buffer.from(one), Buffer.from(other));

export class Store {
  readonly buckets = new Map<string, Bucket>();
  private readonly deleted = new Set<string>();
  private readonly hasEveryBucket: boolean;
  private readonly journal: Journal;

  /** If `initial` is undefined, every bucket exists until it is deleted. */
  constructor(directory: string, initial: readonly string[] | undefined) {
    this.hasEveryBucket = initial === undefined;
    for (const name of initial ?? []) this.buckets.set(name, emptyBucket(0));
    this.journal = new Journal(join(directory, 'schism-s3.log'), (record) => {
      const end = record.indexOf('\n');
      this.apply(JSON.parse(record.toString('utf8', 0, end)) as Entry, record.subarray(end + 1));
    });
  }

  bucket(name: string): Bucket {
    const bucket = this.buckets.get(name);
    if (bucket !== undefined) return bucket;
    if (this.hasEveryBucket && !this.deleted.has(name)) return emptyBucket(0);
    throw new S3Error('NoSuchBucket');
  }

  object(bucket: string, key: string): StoredObject {
    const object = this.bucket(bucket).objects.get(key);
    if (object === undefined) throw new S3Error('NoSuchKey');
    return object;
  }

  change(bucket: string, change: Change, body: Buffer = Buffer.alloc(0)): void {
    if (change.type !== 'create-bucket') this.bucket(bucket);
    const entry: Entry = [bucket, Date.now(), change];
    this.journal.append(Buffer.concat([Buffer.from(`${JSON.stringify(entry)}\n`), body]));
    this.journal.sync();
    this.apply(entry, body);
  }

  private apply([name, time, change]: Entry, body: Buffer): void {
    const bucket = this.buckets.get(name) ?? emptyBucket(time);
    this.buckets.set(name, bucket);
    const { objects, uploads, documents } = bucket;
    switch (change.type) {
      case 'create-bucket':
        return;
      case 'delete-bucket':
        this.deleted.add(name);
        return void this.buckets.delete(name);
      case 'document':
        if (change.text === null) return void documents.delete(change.name);
        return void documents.set(change.name, change.text);
      case 'put':
        uploads.delete(change.object.uploadId ?? '');
        return void objects.set(change.key, { ...change.object, body });
      case 'delete':
        for (const key of change.keys) objects.delete(key);
        return;
      case 'begin':
        return void uploads.set(change.id, { ...change.upload, parts: new Map() });
      case 'part':
        return void uploads.get(change.id)?.parts.set(change.number, { ...change.part, body });
      case 'abort':
        return void uploads.delete(change.id);
    }
  }
}

/** Handles the test's own requests to an object store. */
import { answerQuestions } from '../questions.ts';
import { BUCKET_NAME } from './address.ts';
import { compareKeys, type Bucket, type Store } from './store.ts';

export function answerTest(store: Store): void {
  const bucketOf = (name: string): Bucket => {
    if (typeof name !== 'string' || !BUCKET_NAME.test(name)) {
      throw new Error(`expected the name of a bucket, found ${JSON.stringify(name)}`);
    }
    return store.bucket(name);
  };
  answerQuestions({
    list: (bucket: string, prefix: string) =>
      [...bucketOf(bucket).objects.keys()]
        .filter((key) => key.startsWith(prefix))
        .toSorted(compareKeys),
    get(bucket: string, key: string) {
      if (typeof key !== 'string') throw new Error('get takes a bucket and a key');
      const object = bucketOf(bucket).objects.get(key);
      if (object === undefined) return null;
      return { base64: object.body.toString('base64'), etag: object.etag, headers: object.headers };
    },
    uploads: (bucket: string) => [...bucketOf(bucket).uploads.values()].map(({ key }) => key),
  });
}

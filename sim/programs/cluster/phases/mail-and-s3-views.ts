/** What `finally` gets for a mail server and for an object store. */
import type { Mail } from '../../stand-ins/host.ts';

type Ask = (name: string, ...given: string[]) => unknown;

export interface SmtpView {
  /** All accepted messages, the oldest first. */
  readonly messages: readonly Mail[];
  /** The messages for one recipient, whether in To, Cc or Bcc. */
  readonly to: (address: string) => Mail[];
}

interface S3Object {
  readonly body: Uint8Array;
  /** The body as UTF-8. */
  readonly text: string;
  readonly etag: string;
  /** `content-type`, `x-amz-meta-*` and the other stored headers. */
  readonly headers: Readonly<Record<string, string>>;
}

export interface S3View {
  /** The keys, in the order of a listing. */
  readonly list: (bucket: string, prefix?: string) => string[];
  readonly get: (bucket: string, key: string) => S3Object | undefined;
  /** The keys of the multipart uploads that are neither completed nor aborted. */
  readonly uploads: (bucket: string) => string[];
}

export function smtpView(ask: Ask): SmtpView {
  const all = () => ask('messages') as Mail[];
  return {
    get messages() {
      return all();
    },
    to: (address) =>
      all().filter(({ to }) => to.some((one) => one.toLowerCase() === address.toLowerCase())),
  };
}

export const s3View = (ask: Ask): S3View => ({
  list: (bucket, prefix = '') => ask('list', bucket, prefix) as string[],
  get(bucket, key) {
    type Sent = Pick<S3Object, 'etag' | 'headers'> & { readonly base64: string };
    const object = ask('get', bucket, key) as Sent | null;
    if (object === null) return undefined;
    const body = Buffer.from(object.base64, 'base64');
    return { body, text: body.toString(), etag: object.etag, headers: object.headers };
  },
  uploads: (bucket) => ask('uploads', bucket) as string[],
});

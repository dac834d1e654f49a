/** S3: one line for each call, by operation, bucket and key, and without its signature. */
import { bucketInHost, operationOf, parseAddress } from '../stand-ins/s3/address.ts';
import { bodyText, headAndBody, readHttp } from './http.ts';
import { bytesText, cut, joined, shortText, type DecodedMessage } from './message.ts';

export const opensS3 = (data: string): boolean =>
  /^[A-Z]+ \S+ HTTP\//.test(data) &&
  /(?:\/|%2F)s3(?:\/|%2F)aws4_request/.test(headAndBody(data)[0]);

const SHOWN_HEADERS = ['if-match', 'if-none-match', 'range', 'x-amz-copy-source'];
const SHOWN_PARAMETERS = ['prefix', 'partNumber'];

export class S3Stream {
  private operation = '';

  /** Data that starts no message is the rest of a body, and gets no line of its own. */
  read(sent: string, up: boolean): readonly DecodedMessage[] {
    const data = sent.replace(/^HTTP\/1\.1 100 [^]*?\r\n\r\n/, '');
    const [message] = readHttp(data, up, 1) ?? [];
    if (message === undefined) return [];
    const text = up ? this.request(data) : this.response(message, data);
    return [{ ...message, text: () => text }];
  }

  private request(data: string): string {
    const [head] = headAndBody(data);
    const [method = '', url = ''] = head.split(' ', 2);
    const header = (name: string) => new RegExp(`\r\n${name}: *(.*)`, 'i').exec(head)?.[1];
    const host = header('host') ?? '';
    // The decoder does not know the server's name; a bucket is usually the first label before it.
    const address = parseAddress(url, bucketInHost(host, []) ?? host.split('.', 1)[0] ?? '');
    if (address === null) return method;
    const isCopy = header('x-amz-copy-source') !== undefined;
    const { operation, route } = operationOf(method, address, isCopy);
    this.operation = operation ?? route;
    const notes = [
      ...SHOWN_HEADERS.map((name) => [name.replace('x-amz-', ''), header(name)]),
      ...SHOWN_PARAMETERS.map((name) => [name, address.query.get(name)]),
    ].flatMap(([name, value]) => (value ? [`${name}: ${printable(value)}`] : []));
    const size = header('x-amz-decoded-content-length') ?? header('content-length');
    if (operation === 'PutObject' || operation === 'UploadPart') {
      notes.push(bytesText(Number(size ?? 0)));
    }
    const target = printable(`${address.bucket}/${address.key}`.replace(/\/$/, ''));
    return joined(this.operation, target, notes.length === 0 ? '' : `(${notes.join(', ')})`);
  }

  private response({ name, isError }: DecodedMessage, data: string): string {
    const [, body] = headAndBody(data);
    const all = (tag: string) => body.match(new RegExp(`(?<=<${tag}>)[^<]*`, 'g')) ?? [];
    if (isError === true) return joined(name, shortText(all('Code')[0] ?? '', 40));
    if (this.operation === 'GetObject') return joined(name, bodyText(body));
    if (!this.operation.startsWith('ListObjects')) return name;
    return joined(name, shortText(all('Key').join(', '), 80));
  }
}

const printable = (text: string): string => cut(text.replaceAll(/\p{C}/gu, '?'), 80);

/** S3: one line for each call, by operation, bucket and key, and without its signature. */
import { bucketInHost, operationOf, parseAddress } from '../stand-ins/s3/address.ts';
import { headerOf, type Head } from './http.ts';
import { bytesText, cut, joined, shortText } from './message.ts';
import { documentText } from './payload.ts';

const SHOWN_HEADERS = ['if-match', 'if-none-match', 'range', 'x-amz-copy-source'];
const SHOWN_PARAMETERS = ['prefix', 'partNumber'];

/** Null unless the request is signed for S3. */
export function s3Text(head: Head, body: string): string | null {
  const { name, request = head } = head;
  if (!/(?:\/|%2F)s3(?:\/|%2F)aws4_request/.test(request.text) || Number(request.name)) return null;
  const header = (field: string) => headerOf(request, field);
  const host = header('host') ?? '';
  // The decoder does not know the server's name; a bucket is usually the first label before it.
  const address = parseAddress(
    request.target,
    bucketInHost(host, []) ?? host.split('.', 1)[0] ?? '',
  );
  if (address === null) return name;
  const isCopy = header('x-amz-copy-source') !== undefined;
  const { operation, route } = operationOf(request.name, address, isCopy);
  if (head !== request) return joined(name, resultText(operation ?? route, Number(name), body));
  const notes = [
    ...SHOWN_HEADERS.map((name) => [name.replace('x-amz-', ''), header(name)]),
    ...SHOWN_PARAMETERS.map((name) => [name, address.query.get(name)]),
  ].flatMap(([name, value]) => (value ? [`${name}: ${printable(value)}`] : []));
  const size = header('x-amz-decoded-content-length') ?? header('content-length');
  if (operation === 'PutObject' || operation === 'UploadPart') {
    notes.push(bytesText(Number(size ?? 0)));
  }
  const target = printable(`${address.bucket}/${address.key}`.replace(/\/$/, ''));
  return joined(operation ?? route, target, notes.length === 0 ? '' : `(${notes.join(', ')})`);
}

function resultText(operation: string, status: number, body: string): string {
  const all = (tag: string) => body.match(new RegExp(`(?<=<${tag}>)[^<]*`, 'g')) ?? [];
  if (status >= 400) return shortText(all('Code')[0] ?? '', 40);
  if (operation === 'GetObject') return documentText(body);
  return operation.startsWith('ListObjects') ? shortText(all('Key').join(', '), 80) : '';
}

const printable = (text: string): string => cut(text.replaceAll(/\p{C}/gu, '?'), 80);

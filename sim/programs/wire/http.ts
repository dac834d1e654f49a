/** Decodes HTTP/1: the method, path and body of a request, the status and body of a response. */
import { bytesText, joined, shortText, type Reader } from './message.ts';
import { documentText, type BinaryText } from './payload.ts';

const LONGEST_PATH = 80;
const MOST_HEADERS = 3;
/** Headers that libraries add to every message, and credentials, which must stay out of CI logs. */
const HIDDEN = new RegExp(
  '^(?:host|connection|keep-alive|date|server|user-agent|vary|te|transfer-encoding|upgrade|' +
    'origin|pragma|cache-control|x-powered-by|(?:accept|content-|sec-|access-control-).*|' +
    'cross-origin-.*|origin-agent-cluster|referrer-policy|strict-transport-security|' +
    'x-(?:content-type|download|frame)-options|x-dns-prefetch-control|x-xss-protection|' +
    'x-permitted-cross-domain-policies|' +
    '.*(?:auth|cookie|api-?key|secret|password|access-token).*)$',
  'i',
);
/** Express adds one to every response. Conditional writes use strong tags, which are shown. */
const WEAK_ETAG = /^etag: *W\//i;

export const readHttp: Reader = (data, up) => {
  const end = data.indexOf('\r\n');
  const line = data.slice(0, end < 0 ? 0 : end);
  if (!up) {
    const status = /^HTTP\/1\.\d (\d{3})(?: (.*))?$/.exec(line);
    if (status === null) return null;
    const [, code = '', reason = ''] = status;
    const text = () => joined(code, contentText(...headAndBody(data)));
    const isError = Number(code) >= 400;
    return [{ name: code, words: shortText(reason, 40), text, part: 'answer', isError }];
  }
  const request = /^([A-Z]+) (\S+) HTTP\/1\.\d$/.exec(line);
  if (request === null) return null;
  const [, method = '', path = ''] = request;
  const length = /\r\ncontent-length: *(\d{1,10})\r\n/i.exec(data)?.[1] ?? '0';
  const words = shortText(path, LONGEST_PATH);
  const body = length === '0' ? '' : ` (${bytesText(Number(length))})`;
  const text = () => joined(method, words, contentText(...headAndBody(data)));
  return [{ name: method, words: `${words}${body}`, text, part: 'ask' }];
};

/** The application's own headers and the body: `[idempotency-key: 7] {"amount":5}`. */
export function contentText(head: string, body: string, binaryText?: BinaryText): string {
  const headers = head
    .split('\r\n')
    .slice(1)
    .filter((header) => !HIDDEN.test(header.split(':', 1)[0] ?? '') && !WEAK_ETAG.test(header))
    .slice(0, MOST_HEADERS)
    .map((header) => shortText(header, 200));
  const own = headers.length === 0 ? '' : `[${headers.join(', ')}]`;
  return joined(own, isUpgrade(head) ? '' : bodyText(body, binaryText));
}

export const isUpgrade = (data: string): boolean => /^HTTP\/1\.\d 101\b/.test(data);

export function headAndBody(data: string): [string, string] {
  const end = data.indexOf('\r\n\r\n');
  return end < 0 ? [data, ''] : [data.slice(0, end), data.slice(end + 4)];
}

/** A body, or a later piece of one, without the framing of chunked encoding. */
export function bodyText(data: string, binaryText?: BinaryText): string {
  const size = /(?:\r\n)?([\da-f]{1,8})\r\n/iy;
  let [body, place] = ['', 0];
  for (let found = size.exec(data); found !== null; found = size.exec(data)) {
    place = size.lastIndex + parseInt(found[1] as string, 16);
    body += data.slice(size.lastIndex, place);
    size.lastIndex = place;
  }
  const isChunked = place > 0 && place <= data.length && data.slice(place).trim() === '';
  return documentText(isChunked ? body : data, binaryText);
}

/** HTTP/1 as decoded messages. A message that is written in pieces stays one message. */
import { httpAccess } from './access.ts';
import { headerOf, headOf, NEW_HTTP, parseHttp, type Head } from './http.ts';
import { bytesText, joined, notice, REST, shortText, type DecodedMessage } from './message.ts';
import { documentText, type BinaryText } from './payload.ts';
import { s3Text } from './s3.ts';
import { readWebSocket } from './web-socket.ts';

type Begun = { head: Head; body: string; isPartial: boolean };

const [MOST_KEPT, PATH_IN_EVENT, PATH_IN_STORY] = [100_000, 80, 300];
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

export function readHttp(data: string, up: boolean): DecodedMessage[] | null {
  const head = headOf(data, up);
  return head && [messageOf({ head, body: '', isPartial: false }, up)];
}

export class HttpStream {
  isWebSocket = false;
  private state = NEW_HTTP;
  /** By direction: the message that the next data continues. */
  private readonly begun = new Map<boolean, Begun | undefined>();

  read(data: string, up: boolean, binaryText?: BinaryText): readonly DecodedMessage[] {
    if (this.isWebSocket) return readWebSocket(data, up, Infinity, binaryText) ?? [];
    const [pieces, state] = parseHttp(this.state, data, up);
    const { head, unread, left } = up ? state.up : state.down;
    const cutHead = head === null && headOf(unread, up);
    if (cutHead && !cutHead.name.startsWith('1')) pieces.push({ kind: 'head', head: cutHead });
    let [begun, loose] = [this.begun.get(up), ''];
    const all = begun === undefined ? [] : [REST];
    for (const piece of pieces) {
      if (piece.kind === 'head') {
        this.isWebSocket = piece.head.name === '101';
        const fresh = { head: piece.head, body: '', isPartial: true };
        if (begun === undefined) all.push(messageOf(fresh, up, binaryText));
        begun = Object.assign(begun ?? fresh, fresh);
      } else if (piece.kind === 'body' && begun !== undefined) {
        begun.body += piece.bytes.slice(0, MOST_KEPT - begun.body.length);
      } else {
        if ('bytes' in piece) loose += piece.bytes;
        if (begun !== undefined) begun.isPartial = false;
        begun = undefined;
      }
    }
    // Each later server-sent event is a message of its own.
    const isEvents = head && /^text\/event-stream/i.test(headerOf(head, 'content-type') ?? '');
    if (begun !== undefined) begun.isPartial = !isEvents && left !== Infinity;
    this.begun.set(up, isEvents ? undefined : begun);
    this.state = state;
    // No head begins like this, so the program has written more than it announced.
    if (head === null && /^[^A-Z]/.test(unread)) loose += unread.slice(-data.length);
    if (this.isWebSocket && loose !== '') return [...all, ...this.read(loose, up, binaryText)];
    return [...all, ...notice(documentText(loose, binaryText))];
  }
}

function messageOf(begun: Begun, up: boolean, binaryText?: BinaryText): DecodedMessage {
  const { name, target } = begun.head;
  const text = () =>
    s3Text(begun.head, begun.body) ??
    joined(name, up ? shortText(target, PATH_IN_STORY) : '', contentText(begun, binaryText));
  const [isPartial, isError] = [() => begun.isPartial, Number(name) >= 400];
  if (!up) return { name, words: shortText(target, 40), text, part: 'answer', isPartial, isError };
  const length = /\r\ncontent-length: *(\d{1,10})\r\n/i.exec(begun.head.text)?.[1] ?? '0';
  const size = length === '0' ? '' : ` (${bytesText(Number(length))})`;
  const words = shortText(target, PATH_IN_EVENT) + size;
  const access = () => httpAccess(name, target, begun.body);
  return { name, words, text, part: 'ask', isPartial, access };
}

/** The application's own headers and the body: `[idempotency-key: 7] {"amount":5}`. */
function contentText({ head, body }: Begun, binaryText?: BinaryText): string {
  const headers = (head.text.match(/(?<=\r\n).+/g) ?? [])
    .filter((header) => !HIDDEN.test(header.split(':', 1)[0] ?? '') && !WEAK_ETAG.test(header))
    .slice(0, MOST_HEADERS)
    .map((header) => shortText(header, 200));
  return joined(
    headers.length > 0 ? `[${headers.join(', ')}]` : '',
    documentText(body, binaryText),
  );
}

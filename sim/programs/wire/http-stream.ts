/** A whole HTTP/1 connection for a story. A message that is written in pieces stays one message. */
import { bodyText, contentText, headAndBody, isUpgrade, readHttp } from './http.ts';
import { joined, notice, REST, shortText, type DecodedMessage } from './message.ts';
import type { BinaryText } from './payload.ts';

interface Begun {
  readonly head: string;
  body: string;
  /** The bytes of the body so far, of which `body` keeps the first. */
  size: number;
  /** The last few of them. */
  tail: string;
  /** `open`: the body ends with the connection. */
  readonly length: number | 'chunked' | 'open';
}

const MOST_KEPT = 100_000;
const LONGEST_PATH = 300;
const LAST_CHUNK = /(?:^|\r\n)0\r\n(?:.+\r\n)*\r\n$/;

export class HttpStream {
  /** By direction: the message that the next data continues. */
  private readonly begun = new Map<boolean, Begun>();
  /** The methods of the requests without a response, the oldest first. */
  private readonly methods: string[] = [];

  read(sent: string, up: boolean, binaryText?: BinaryText): readonly DecodedMessage[] {
    const all: DecodedMessage[] = [];
    for (let data = sent; data !== '';) {
      const earlier = this.begun.get(up);
      if (earlier !== undefined) {
        all.push(REST);
        data = this.extend(earlier, data, up);
        continue;
      }
      const [message] = readHttp(data, up, 1) ?? [];
      if (message === undefined) return [...all, ...notice(bodyText(data, binaryText))];
      if (isUpgrade(data)) return [...all, message];
      const [head, body] = headAndBody(data);
      // `100 Continue` comes before the real response.
      if (!up && message.name.startsWith('1')) {
        data = body;
        continue;
      }
      if (up) this.methods.push(message.name);
      const method = up ? null : this.methods.shift();
      // Each server-sent event is a message of its own.
      if (/\r\ncontent-type: *text\/event-stream/i.test(head)) return [...all, message];
      const isEmpty = method === 'HEAD' || /^[23]04$/.test(message.name);
      const begun = {
        head,
        body: '',
        size: 0,
        tail: '',
        length: isEmpty ? 0 : lengthOf(head, body, up),
      };
      const path = up ? shortText(head.split(' ', 2)[1] ?? '', LONGEST_PATH) : '';
      const text = () => joined(message.name, path, contentText(head, begun.body, binaryText));
      all.push({ ...message, text, isPartial: () => isPartial(begun) });
      data = this.extend(begun, body, up);
    }
    return all;
  }

  /** Adds data to the body, and returns what follows the body. */
  private extend(begun: Begun, data: string, up: boolean): string {
    const { length } = begun;
    const own = typeof length === 'number' ? data.slice(0, length - begun.size) : data;
    begun.body += own.slice(0, MOST_KEPT - begun.body.length);
    begun.size += own.length;
    begun.tail = (begun.tail + own).slice(-200);
    if (length === 'open' || isPartial(begun)) this.begun.set(up, begun);
    else this.begun.delete(up);
    return data.slice(own.length);
  }
}

function lengthOf(head: string, body: string, up: boolean): Begun['length'] {
  if (/\r\ntransfer-encoding:.*chunked/i.test(head)) return 'chunked';
  const length = /\r\ncontent-length: *(\d{1,10})/i.exec(head)?.[1];
  if (length !== undefined) return Number(length);
  if (!up) return 'open';
  // A request without a length has no body, but a program may still write one.
  return readHttp(body, up, 1) === null ? body.length : 0;
}

function isPartial({ length, size, tail }: Begun): boolean {
  return length === 'chunked' ? !LAST_CHUNK.test(tail) : length !== 'open' && size < length;
}

/** Finds the JSON messages in the bytes of a socket: on lines, after lengths, or back to back. */
import { readJsonMessage, type JsonMessage } from './json-message.ts';

export interface JsonFrames {
  readonly messages: readonly JsonMessage[];
  /** The start of a message whose end is still to come, or ''. */
  readonly rest: string;
}

const LONGEST_HEADER = 16;
/** Separators, a decimal length, or a header with a byte that text does not have. */
const HEADER = /^(?:[\s,[\]]*(?:\d+(?:[:#]|\r?\n))?|[^]*[^\s -~][^]*)$/;

/** `bytes` is a latin1 string. Null if it holds anything but JSON messages and their framing. */
export function jsonFrames(bytes: string): JsonFrames | null {
  const messages: JsonMessage[] = [];
  for (let place = 0; ;) {
    const ahead = bytes.slice(place, place + LONGEST_HEADER + 2);
    const found = ahead.search(/[{[]\s*"/);
    if (!HEADER.test(found < 0 ? ahead : ahead.slice(0, found))) return null;
    if (found < 0) {
      const isAll = messages.length > 0 && bytes.length - place <= LONGEST_HEADER;
      return isAll ? { messages, rest: '' } : null;
    }
    const start = place + found;
    place = endOf(bytes, start);
    if (place === Infinity) return { messages, rest: bytes.slice(start) };
    const message = place < 0 ? null : readJsonMessage(fromUtf8(bytes.slice(start, place)));
    if (message === null) return null;
    messages.push(message);
  }
}

/** The end of the value that begins at `start`. Infinity: it has none yet. -1: it is not JSON. */
function endOf(bytes: string, start: number): number {
  let [depth, isInString] = [0, false];
  for (let i = start; i < bytes.length; i++) {
    const one = bytes[i] as string;
    if (one < ' ' && (isInString || !/\s/.test(one))) return -1;
    if (one === '"') isInString = !isInString;
    else if (isInString) i += one === '\\' ? 1 : 0;
    else if (one === '{' || one === '[') depth++;
    else if ((one === '}' || one === ']') && --depth === 0) return i + 1;
  }
  return Infinity;
}

/** '' for bytes that are not UTF-8. */
function fromUtf8(bytes: string): string {
  try {
    const escape = (one: string) => `%${one.charCodeAt(0).toString(16)}`;
    return decodeURIComponent(bytes.replaceAll(/[%\x80-\xff]/g, escape));
  } catch {
    return '';
  }
}

interface Carrier {
  readonly type?: unknown;
  readonly datagram?: { readonly data?: unknown };
  readonly items?: unknown;
}

/** The bytes of a packet in a program's own protocol, or ''. */
export function carriedBy(payload: unknown): string {
  const { type, datagram, items } = Object(payload) as Carrier;
  if (type !== 'Datagram' && type !== 'Data') return '';
  const parts: unknown[] = Array.isArray(items) ? items : [datagram?.data];
  return parts.filter((one) => typeof one === 'string').join('');
}

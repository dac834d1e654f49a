/** Finds where the HTTP/1 messages in one direction of a connection begin and end. */

/** How far the current message has been read. It is immutable, so that runs can share it. */
export interface Message {
  /** Null until it is complete. */
  readonly head: string | null;
  /** The start of the head, or of a line between chunks. */
  readonly unread: string;
  /** The bytes left of the body or chunk; Infinity if the body ends with the connection. */
  readonly left: number;
  readonly next: 'end' | 'chunk' | 'trailer';
}

export const NO_MESSAGE: Message = { head: null, unread: '', left: 0, next: 'end' };

interface Listener {
  /** `empty`: a response that has no body, whatever its headers say. */
  onHead(head: string): 'request' | 'response' | 'empty' | 'other';
  onEnd(head: string, isEmpty: boolean): void;
}

const LONGEST_HEAD = 100_000;

/** Null if the data is not HTTP/1. */
export function readMessages(before: Message, added: string, listener: Listener): Message | null {
  let { head, left, next } = before;
  let data = before.unread + added;
  for (;;) {
    const taken = Math.min(left, data.length);
    [data, left] = [data.slice(taken), left - taken];
    if (head !== null && left === 0 && next === 'end') {
      listener.onEnd(head, false);
      head = null;
    }
    const separator = head === null ? '\r\n\r\n' : '\r\n';
    const end = data.indexOf(separator);
    if (end < 0) return data.length > LONGEST_HEAD ? null : { head, unread: data, left, next };
    const text = data.slice(0, end + separator.length);
    data = data.slice(text.length);
    if (head === null) {
      const kind = listener.onHead(text);
      if (kind === 'other') return null;
      if (kind === 'empty') listener.onEnd(text, true);
      else {
        const length = /\r\ncontent-length: *(\d+)/i.exec(text)?.[1];
        const isChunked = /\r\ntransfer-encoding:.*chunked/i.test(text);
        [head, next] = [text, isChunked ? 'chunk' : 'end'];
        left = isChunked ? 0 : Number(length ?? (kind === 'request' ? 0 : Infinity));
      }
    } else if (next === 'trailer') next = end === 0 ? 'end' : 'trailer';
    else {
      if (!/^[\da-f]/i.test(text)) return null;
      const size = Number.parseInt(text, 16);
      if (size === 0) next = 'trailer';
      else left = size + separator.length;
    }
  }
}

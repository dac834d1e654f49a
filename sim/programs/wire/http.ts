/** The parser of HTTP/1. Its state is immutable, so that runs can share it. */

export interface Head {
  readonly text: string;
  /** The method and the target, or the status and its reason. */
  readonly name: string;
  readonly target: string;
  /** For a response: what it answers. */
  readonly request?: Head | undefined;
}

/** How far the current message in one direction has been read. */
interface Side {
  /** Null until it is complete. */
  readonly head: Head | null;
  /** The start of the head, or of a line between chunks. */
  readonly unread: string;
  /** The bytes left of the body or chunk; Infinity if the body ends with the connection. */
  readonly left: number;
  readonly next: 'end' | 'chunk' | 'trailer';
}

export type HttpState = Readonly<{ up: Side; down: Side; unanswered: readonly Head[] }>;
/** `other` is the last piece: data that is not HTTP/1. */
type Piece = { kind: 'head' | 'end'; head: Head } | { kind: 'body' | 'other'; bytes: string };

const IDLE: Side = { head: null, unread: '', left: 0, next: 'end' };
export const NEW_HTTP: HttpState = { up: IDLE, down: IDLE, unanswered: [] };
const LONGEST_HEAD = 100_000;

/** Only the first line has to be complete. */
export function headOf(text: string, up: boolean, request?: Head): Head | null {
  const line = up ? /^([A-Z]+) (\S+) HTTP\/1\.\d\r\n/ : /^HTTP\/1\.\d (\d{3})(?: (.*))?\r\n/;
  const [, name, target = ''] = line.exec(text) ?? [];
  return name === undefined ? null : { text, name, target, request };
}

export const headerOf = ({ text }: Head, name: string): string | undefined =>
  new RegExp(`\r\n${name}: *(.*)`, 'i').exec(text)?.[1];

export function parseHttp(before: HttpState, added: string, up: boolean): [Piece[], HttpState] {
  const [pieces, unanswered, side] = [[] as Piece[], [...before.unanswered], up ? 'up' : 'down'];
  let { head, left, next, unread } = up ? before.up : before.down;
  const stateWith = (now: Side) => ({ ...before, unanswered, [side]: now });
  for (unread += added; head?.name !== '101';) {
    const bytes = unread.slice(0, Math.max(0, next === 'chunk' ? left - 2 : left));
    if (bytes !== '') pieces.push({ kind: 'body', bytes });
    [unread, left] = [unread.slice(left), Math.max(0, left - unread.length)];
    if (head !== null && left === 0 && next === 'end') {
      pieces.push({ kind: 'end', head });
      head = null;
    }
    const separator = head === null ? '\r\n\r\n' : '\r\n';
    const end = unread.indexOf(separator);
    if (end < 0 && unread.length > LONGEST_HEAD) break;
    if (end < 0) return [pieces, stateWith({ head, unread, left, next })];
    const text: string = unread.slice(0, end + separator.length);
    if (head === null) {
      head = headOf(text, up, up ? undefined : unanswered[0]);
      if (head === null) break;
      // `100 Continue` comes before the real response.
      if (/^1(?!01)/.test(head.name)) head = null;
      else {
        if (up) unanswered.push(head);
        else unanswered.shift();
        pieces.push({ kind: 'head', head });
        [left, next] = bodyOf(head, up);
      }
    } else if (next === 'trailer') next = end === 0 ? 'end' : 'trailer';
    else if (/^[\da-f]/i.test(text)) {
      const size = Number.parseInt(text, 16) || 0;
      [left, next] = size === 0 ? [0, 'trailer'] : [size + 2, 'chunk'];
    } else break;
    unread = unread.slice(text.length);
  }
  return [[...pieces, { kind: 'other', bytes: unread }], stateWith(IDLE)];
}

function bodyOf(head: Head, up: boolean): [number, Side['next']] {
  if (head.request?.name === 'HEAD' || /^[23]04/.test(head.name)) return [0, 'end'];
  if (/\r\ntransfer-encoding:.*chunked/i.test(head.text)) return [0, 'chunk'];
  return [Number(/\r\ncontent-length: *(\d+)/i.exec(head.text)?.[1] ?? (up ? 0 : Infinity)), 'end'];
}

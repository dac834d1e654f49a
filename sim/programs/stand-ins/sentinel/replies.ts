/** Parses the RESP3 replies that a Sentinel receives from Redis. */
import { errorReply, type Reply } from '../redis/reply.ts';
import { ProtocolError } from '../redis/requests.ts';

export interface Parsed {
  /** A status is a string, and a map or a push is an array. */
  readonly reply: Reply;
  /** Where the next reply starts. */
  readonly end: number;
}

/** Parses the reply at `start`. Returns undefined if it is not complete yet. */
export function parseReply(text: string, start = 0): Parsed | undefined {
  const lineEnd = text.indexOf('\r\n', start);
  if (lineEnd === -1) return undefined;
  const sign = text[start];
  const line = text.slice(start + 1, lineEnd);
  const end = lineEnd + 2;
  if (sign === '+') return { reply: line, end };
  if (sign === '-') return { reply: errorReply(line), end };
  if (sign === '_' || (line === '-1' && sign !== ':')) return { reply: null, end };
  if (sign === ':' && /^-?\d+$/.test(line)) return { reply: Number(line), end };
  if (!/^\d{1,9}$/.test(line)) throw new ProtocolError('a reply has no valid length');
  const count = Number(line);
  if (sign === '$' || sign === '=') {
    if (text.length < end + count + 2) return undefined;
    const afterFormat = sign === '=' ? end + 'txt:'.length : end;
    return { reply: text.slice(afterFormat, end + count), end: end + count + 2 };
  }
  if (sign === '*' || sign === '>') return parseItems(text, end, count);
  if (sign === '%') return parseItems(text, end, 2 * count);
  throw new ProtocolError('a reply has no known type');
}

function parseItems(text: string, start: number, count: number): Parsed | undefined {
  const reply: Reply[] = [];
  let end = start;
  while (reply.length < count) {
    const item = parseReply(text, end);
    if (item === undefined) return undefined;
    reply.push(item.reply);
    end = item.end;
  }
  return { reply, end };
}

/** Tells the requests that may change a server's data from those that only read it. */
import type { AnyMessage } from '../../../engine/index.ts';
import type { Item } from '../../machine/index.ts';

/** Handshakes, and the usual reads of HTTP and Redis. Bytes of an unknown protocol may write. */
const NO_WRITE = new RegExp(
  '^(?:Connect|End|Reset|KeepAlive|Window|Startup\\w*|Password|Sync|Terminate|SSL\\w*|PING\\w*' +
    '|[HM]?GET(?!DEL|SET|EX)\\w*|HMGET|HEAD|OPTIONS|EXISTS|P?TTL' +
    '|\\w*(?:RANGE\\w*|LEN|CARD|SCAN|MEMBERS?)' +
    '|KEYS|INFO|AUTH|HELLO|CLIENT|SELECT|P?SUBSCRIBE|WATCH|REPLCONF|SENTINEL|EHLO|QUIT)$',
);
/** The byte before a query is part of its length, so it may look like a letter. */
const SQL_WRITE = /(?:insert|update|delete|merge|commit|call|notify)\b/i;

export function isWrite(message: AnyMessage): boolean {
  if (message.type !== 'Query') return !NO_WRITE.test(message.type);
  const { items = [] } = message as { readonly items?: readonly Item[] };
  return items.some((item) => typeof item === 'string' && SQL_WRITE.test(item));
}

/** Connections among Redis servers and Sentinels, where commands and replies do not alternate. */
import { readRedis } from './redis.ts';
import type { DecodedMessage } from './message.ts';

/** Whether these first bytes come from a replica or a Sentinel. */
export const isFromRedisServer = (data: string): boolean =>
  /\r\n(?:PSYNC|__sentinel__:hello)\r\n/.test(data);

/** Periodic traffic that does not depend on what clients do. */
const CHATTER = /^(?:PING|REPLCONF|SELECT|MULTI|EXEC|PUBLISH __sentinel__:hello)\b/;

const notice = (name: string, text: string): DecodedMessage => ({
  name,
  words: '',
  text: () => text,
  part: 'notice',
});

/** Only changes of roles, and the writes that a primary sends to a replica. */
export function readBetweenServers(
  data: string,
  up: boolean,
  most: number,
): readonly DecodedMessage[] {
  if (!up && data.includes('+FULLRESYNC ')) return [notice('Copy', 'sends a copy of its data')];
  return (readRedis(data, true, most) ?? []).flatMap(({ name, text }) => {
    if (up) return name === 'REPLICAOF' ? [notice(name, text())] : [];
    // Sentinel's replies have no commands in them, so these come from a primary.
    return CHATTER.test(text()) ? [] : [notice(name, `replicates ${text()}`)];
  });
}

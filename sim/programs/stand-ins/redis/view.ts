/** What `finally` gets for a Redis, whether it is the imitation or the real server. */
import { isError, type Reply } from './reply.ts';

export const asBytes = (text: string): string => Buffer.from(text).toString('latin1');

export function asText(reply: Reply): unknown {
  if (isError(reply)) throw new Error(reply.text);
  if (typeof reply === 'string') return Buffer.from(reply, 'latin1').toString();
  return Array.isArray(reply) ? reply.map(asText) : reply;
}

type Word = string | number;

/** Every command is a method, as in ioredis. */
export function redisView(command: (words: string[]) => unknown): object {
  const call = async (...words: Word[]) => command(words.flat().map(String));
  const hgetall = async (key: string) => {
    const list = (await call('hgetall', key)) as string[];
    return Object.fromEntries(list.flatMap((one, i) => (i % 2 === 0 ? [[one, list[i + 1]]] : [])));
  };
  const own: Record<string | symbol, unknown> = { call, hgetall };
  return new Proxy(own, {
    get: (_, name) =>
      name in own || typeof name === 'symbol' || name === 'then'
        ? own[name]
        : (...all: Word[]) => call(name, ...all),
  });
}

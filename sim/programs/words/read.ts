/** Tells which protocol some bytes speak, and reads what they say. */
import { readHttp } from './http.ts';
import { readHttp2 } from './http2.ts';
import { readMqtt } from './mqtt.ts';
import { readPostgres } from './postgres.ts';
import { readRedis } from './redis.ts';
import { shortText, textOf, type Reader, type Saying } from './saying.ts';
import { readWebSocket } from './web-socket.ts';

const readers: readonly Reader[] = [
  readRedis,
  readHttp,
  readHttp2,
  readPostgres,
  readMqtt,
  readWebSocket,
];

/** Null: no protocol that is known here; `up`: said by the end that connected. */
export function readSayings(data: string, up: boolean, most = 20): readonly Saying[] | null {
  for (const read of readers) {
    const sayings = read(data, up, most);
    if (sayings !== null) return sayings;
  }
  return null;
}

/** Texts of other protocols by their first line, all else by its length. */
export function unknownSaying(data: string, up: boolean): Saying {
  const [line = ''] = data.split(/\r?\n/, 1);
  const isText = textOf(data) !== null;
  const words = shortText(isText ? line : data, 60);
  return { name: 'Data', words, text: () => words, part: up ? 'ask' : 'answer' };
}

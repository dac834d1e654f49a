/** Detects the protocol of some bytes and decodes them. */
import { readHttp } from './http-stream.ts';
import { readHttp2 } from './http2.ts';
import { readMqtt } from './mqtt.ts';
import { readPostgres } from './postgres.ts';
import { readRedis } from './redis.ts';
import { shortText, textOf, type Reader, type DecodedMessage } from './message.ts';
import { readWebSocket } from './web-socket.ts';

const readers: readonly Reader[] = [
  readRedis,
  readHttp,
  readHttp2,
  readPostgres,
  readMqtt,
  readWebSocket,
];

/** Returns null if the protocol is unknown. `up` is true if the client sent the data. */
export function decodeMessages(
  data: string,
  up: boolean,
  most = 20,
): readonly DecodedMessage[] | null {
  for (const read of readers) {
    const decoded = read(data, up, most);
    if (decoded !== null) return decoded;
  }
  return null;
}

/** Data of an unknown protocol: text is shown as its first line, binary data as its length. */
export function unknownMessage(data: string, up: boolean): DecodedMessage {
  const [line = ''] = data.split(/\r?\n/, 1);
  const isText = textOf(data) !== null;
  const words = shortText(isText ? line : data, 60);
  return { name: 'Data', words, text: () => words, part: up ? 'ask' : 'answer' };
}

/** Decodes one connection for a story. Earlier data determines how later data is read. */
import { encodedText } from './encoded.ts';
import { GobStream, opensGob } from './gob-stream.ts';
import { HttpStream } from './http-stream.ts';
import { headOf } from './http.ts';
import { Http2Stream, opensHttp2 } from './http2-stream.ts';
import { MongodbStream, opensMongodb } from './mongodb-stream.ts';
import { MysqlStream, opensMysql } from './mysql-stream.ts';
import { NatsStream, opensNats } from './nats-stream.ts';
import type { BinaryText } from './payload.ts';
import { PlainStream } from './plain-stream.ts';
import { opensPostgres, PostgresStream } from './postgres-stream.ts';
import { decodeMessages } from './read.ts';
import { isFromRedisServer, readBetweenServers } from './redis-servers.ts';
import type { DecodedMessage } from './message.ts';
import { opensSmtp, SmtpStream } from './smtp-stream.ts';

/** A large pipeline is decoded in full, or replies would be matched with the wrong requests. */
const ALL = 1_000_000;

type Stream = Pick<PlainStream, 'read'>;

export class StreamDecoder {
  private stream: Stream | null = null;
  /** The directions in which a line of a handshake is not complete. */
  private readonly inHandshake = new Set<boolean>();

  get isHttp(): boolean {
    return this.stream instanceof HttpStream && !this.stream.isWebSocket;
  }
  /** Whether clients routinely open a connection for a single request. */
  get isShortLived(): boolean {
    return this.isHttp || this.stream instanceof SmtpStream;
  }

  /** The messages in some data; `up`: the client sent it. */
  read(sent: string, up: boolean, binaryText?: BinaryText): readonly DecodedMessage[] {
    const data = this.withoutHandshake(sent, up);
    return data === '' ? [] : (this.stream ??= streamOf(data, up)).read(data, up, binaryText);
  }

  /** Removes the lines of a simulated TLS handshake, which would hide the protocol above it. */
  private withoutHandshake(data: string, up: boolean): string {
    if (!this.inHandshake.delete(up) && !data.startsWith('\x16TLS')) return data;
    const end = data.indexOf('\n');
    if (end < 0) this.inHandshake.add(up);
    return end < 0 ? '' : data.slice(end + 1);
  }
}

function streamOf(data: string, up: boolean): Stream {
  if (!up && opensMysql(data)) return new MysqlStream();
  if (!up && opensNats(data)) return new NatsStream();
  if (!up && opensSmtp(data)) return new SmtpStream();
  if (up && opensHttp2(data)) return new Http2Stream();
  if (up && opensMongodb(data)) return new MongodbStream();
  if (up && opensPostgres(data)) return new PostgresStream();
  if (opensGob(data)) return new GobStream();
  if (encodedText(data) !== null) return new PlainStream();
  if (headOf(data, up) !== null) return new HttpStream();
  if (isFromRedisServer(data)) return { read: (more, isUp) => readBetweenServers(more, isUp, ALL) };
  const [first] = decodeMessages(data, up, 1) ?? [];
  // In all known protocols the client begins with a request, except in HTTP/2.
  if (!(up && first?.part === 'ask') && first?.name !== 'SETTINGS') return new PlainStream();
  // What cannot be decoded is the rest of a long message.
  return { read: (more, isUp) => decodeMessages(more, isUp, ALL) ?? [] };
}

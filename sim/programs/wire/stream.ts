/** Decodes one connection for a story. Earlier data determines how later data is read. */
import { HttpStream } from './http-stream.ts';
import { headAndBody, isUpgrade, readHttp } from './http.ts';
import { Http2Stream, opensHttp2 } from './http2-stream.ts';
import { MongodbStream, opensMongodb } from './mongodb-stream.ts';
import { MysqlStream, opensMysql } from './mysql-stream.ts';
import type { BinaryText } from './payload.ts';
import { PlainStream } from './plain-stream.ts';
import { opensPostgres, PostgresStream } from './postgres-stream.ts';
import { decodeMessages } from './read.ts';
import { isFromRedisServer, readBetweenServers } from './redis-servers.ts';
import { opensS3, S3Stream } from './s3-stream.ts';
import type { DecodedMessage } from './message.ts';
import { opensSmtp, SmtpStream } from './smtp-stream.ts';
import { readWebSocket } from './web-socket.ts';

/** A large pipeline is decoded in full, or replies would be matched with the wrong requests. */
const ALL = 1_000_000;

export class StreamDecoder {
  private protocol: 'http' | 'websocket' | 'redis servers' | 'known' | 'unknown' | null = null;
  /** The decoder of a protocol that needs state of its own. */
  private stream: ReturnType<typeof streamOf> = null;
  private readonly http = new HttpStream();
  private readonly plain = new PlainStream();
  /** The directions in which a line of a handshake is not complete. */
  private readonly inHandshake = new Set<boolean>();

  get isHttp(): boolean {
    return this.protocol === 'http' || this.stream instanceof S3Stream;
  }
  /** Whether clients routinely open a connection for a single request. */
  get isShortLived(): boolean {
    return this.isHttp || this.stream instanceof SmtpStream;
  }

  /** The messages in some data; `up`: the client sent it. */
  read(sent: string, up: boolean, binaryText?: BinaryText): readonly DecodedMessage[] {
    const data = this.withoutHandshake(sent, up);
    if (data === '') return [];
    if (this.protocol === null) this.stream ??= streamOf(data, up);
    if (this.stream !== null) return this.stream.read(data, up, binaryText);
    this.protocol ??= protocolOf(data, up);
    switch (this.protocol) {
      case 'http': {
        const decoded = this.http.read(data, up, binaryText);
        if (!isUpgrade(data)) return decoded;
        this.protocol = 'websocket';
        return [...decoded, ...this.read(headAndBody(data)[1], up, binaryText)];
      }
      case 'websocket':
        return readWebSocket(data, up, ALL, binaryText) ?? [];
      case 'redis servers':
        return readBetweenServers(data, up, ALL);
      case 'known':
        // What cannot be decoded is the rest of a long message.
        return decodeMessages(data, up, ALL) ?? [];
      case 'unknown':
        return this.plain.read(data, up, binaryText);
    }
  }

  /** Removes the lines of a simulated TLS handshake, which would hide the protocol above it. */
  private withoutHandshake(data: string, up: boolean): string {
    if (!this.inHandshake.delete(up) && !data.startsWith('\x16TLS')) return data;
    const end = data.indexOf('\n');
    if (end < 0) this.inHandshake.add(up);
    return end < 0 ? '' : data.slice(end + 1);
  }
}

function streamOf(
  data: string,
  up: boolean,
): Http2Stream | MongodbStream | MysqlStream | PostgresStream | S3Stream | SmtpStream | null {
  if (!up && opensMysql(data)) return new MysqlStream();
  if (!up) return opensSmtp(data) ? new SmtpStream() : null;
  if (opensHttp2(data)) return new Http2Stream();
  if (opensMongodb(data)) return new MongodbStream();
  if (opensPostgres(data)) return new PostgresStream();
  return opensS3(data) ? new S3Stream() : null;
}

function protocolOf(data: string, up: boolean): 'http' | 'redis servers' | 'known' | 'unknown' {
  if (readHttp(data, up, 1) !== null) return 'http';
  if (isFromRedisServer(data)) return 'redis servers';
  const [first] = decodeMessages(data, up, 1) ?? [];
  // In all known protocols the client begins with a request, except in HTTP/2.
  return (up && first?.part === 'ask') || first?.name === 'SETTINGS' ? 'known' : 'unknown';
}

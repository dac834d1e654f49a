/** PGlite behind the protocol of Postgres: greetings are answered here, everything else there. */
import { createServer, type Server, type Socket } from 'node:net';
import { misused } from '../misuse.ts';
import { openBackend } from './backend.ts';
import { Database } from './database.ts';
import { decode, encode, int32, type Message } from './messages.ts';
import type { PostgresSettings } from './options.ts';
import { Session, type Connection } from './session.ts';

/** Numbers in the place of a version, for other wishes. */
const [sslRequest, gssRequest, cancelRequest] = [80_877_103, 80_877_104, 80_877_102];
const protocolMajor = 3;
/** In a row, behind the number of its values and the length of the first. */
const FIRST_VALUE = 6;
const maxGreeting = 10_000;
/** What a client may say after its greeting. */
const known = new Set('QPBECDSHFXdcf');
/** After these the client waits for an answer. */
const endsRequest = new Set(['Q', 'S', 'H', 'F', 'c', 'f']);

/** Made when this module is loaded, which a simulation does once for all servers and runs. */
const backend = openBackend();

/** Answers when the database is ready; then it listens. */
export async function start({ port, directory, schema }: PostgresSettings): Promise<Server> {
  const database = new Database(await backend, directory);
  const session = new Session(database);
  if (database.isNew) {
    const error = session.run(schema).find(({ type }) => type === 'E');
    const words = error?.body
      .toString()
      .split('\0')
      .find((field) => field.startsWith('M'));
    if (words !== undefined) misused(`the schema fails: ${words.slice(1)}`);
  } else session.recover();
  const version = session.run('SHOW server_version').find(({ type }) => type === 'D');
  const greeting = greetingOf(version?.body.toString('utf8', FIRST_VALUE) ?? '');
  let count = 0;
  return createServer((socket) => serve(session, socket, ++count, greeting)).listen(port);
}

const greetingOf = (version: string): Buffer =>
  Buffer.concat([
    encode('R', int32(0)),
    ...Object.entries({
      server_version: version,
      server_encoding: 'UTF8',
      client_encoding: 'UTF8',
      DateStyle: 'ISO, MDY',
      integer_datetimes: 'on',
      standard_conforming_strings: 'on',
      TimeZone: 'GMT',
    }).map(([name, value]) => encode('S', name, value)),
    encode('K', int32(1, 1)),
    encode('Z', Buffer.from('I')),
  ]);

function serve(session: Session, socket: Socket, id: number, greeting: Buffer): void {
  const connection: Connection = {
    id,
    send: (bytes) => void socket.write(bytes),
    end: () => void socket.end(),
    settings: [],
    channels: new Set(),
  };
  let rest: Buffer = Buffer.alloc(0);
  let isGreeted = false;
  let request: Message[] = [];
  socket.on('data', (chunk) => {
    rest = Buffer.concat([rest, chunk]);
    while (!isGreeted && rest.length >= 8) {
      const [length, code] = [rest.readUInt32BE(0), rest.readUInt32BE(4)];
      if (length < 8 || length > maxGreeting) return refuse(socket, 0);
      if (rest.length < length) return;
      rest = rest.subarray(length);
      if (code === sslRequest || code === gssRequest) socket.write('N');
      else if (code >>> 16 !== protocolMajor) return refuse(socket, code);
      else {
        isGreeted = true;
        session.join(connection);
        socket.write(greeting);
      }
    }
    if (!isGreeted) return;
    if (rest.length > 0 && !known.has(rest.toString('latin1', 0, 1))) return refuse(socket, 0);
    const { messages, size } = decode(rest);
    rest = rest.subarray(size);
    for (const message of messages) {
      if (message.type === 'X') return socket.end();
      request.push(message);
      if (!endsRequest.has(message.type)) continue;
      session.ask(connection, request);
      request = [];
    }
  });
  // A connection that breaks ends like any other.
  socket.on('error', () => undefined);
  socket.on('close', () => session.leave(connection));
}

function refuse(socket: Socket, code: number): void {
  if (code !== cancelRequest) misused('a client does not speak the protocol of Postgres');
  socket.destroy();
}

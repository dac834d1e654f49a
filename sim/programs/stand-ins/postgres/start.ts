/** PGlite behind the protocol of Postgres: greetings are answered here, everything else there. */
import { createServer, type Server, type Socket } from 'node:net';
import { misused } from '../misuse.ts';
import { openBackend } from './backend.ts';
import { Database } from './database.ts';
import { greet, isCancelRequest, refuseClient } from './greeting.ts';
import { encode, int32, MessageReader, type Message } from './messages.ts';
import type { PostgresSettings } from './options.ts';
import { Session, type Connection } from './session.ts';

/** In a row, behind the number of its values and the length of the first. */
const FIRST_VALUE = 6;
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
  const reader = new MessageReader();
  let request: Message[] = [];
  const onBytes = (bytes: Buffer) => {
    for (const message of reader.read(bytes)) {
      if (!known.has(message.type)) return refuseClient(socket);
      if (message.type === 'X') return void socket.end();
      request.push(message);
      if (!endsRequest.has(message.type)) continue;
      session.ask(connection, request);
      request = [];
    }
    if (reader.nextType !== null && !known.has(reader.nextType)) refuseClient(socket);
  };
  greet(socket, (startup) => {
    if (isCancelRequest(startup)) socket.destroy();
    else {
      session.join(connection);
      socket.write(greeting);
    }
    return onBytes;
  });
  socket.on('close', () => session.leave(connection));
}

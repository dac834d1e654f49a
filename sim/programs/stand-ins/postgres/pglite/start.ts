/** Serves PGlite over the Postgres protocol. This file handles startup, and PGlite the rest. */
import { createServer, type Server, type Socket } from 'node:net';
import { observe } from '../../../node/observe.ts';
import { inconclusive } from '../../misuse.ts';
import { answerQuestions } from '../../questions.ts';
import { openBackend } from './backend.ts';
import { Database } from './database.ts';
import { Cancellations } from '../cancellations.ts';
import { greet, isCancelRequest, parametersOf, refuseClient } from '../greeting.ts';
import { limitationBehind, unsupportedIn, USE_THE_SERVER } from './limits.ts';
import { encode, errorField, int32, MessageReader, type Message } from '../messages.ts';
import type { PostgresSettings } from '../options.ts';
import { firstValue, Session, type Connection } from './session.ts';

/** The message types that a client may send after startup. */
const known = new Set('QPBECDSHFXdcf');
/** After these message types the client waits for a reply. */
const endsRequest = new Set(['Q', 'S', 'H', 'F', 'c', 'f']);

/** Created when this module loads, which happens once for all servers and runs of a simulation. */
const backend = openBackend();

export interface EmbeddedSettings extends Pick<PostgresSettings, 'port' | 'directory' | 'schema'> {
  /** For example `PGlite 0.6.3`. */
  readonly engine?: string;
}

/** Prepares the database, and then starts listening. */
export async function start(settings: EmbeddedSettings): Promise<Server> {
  const { port, directory, schema, engine } = settings;
  observe({ engine });
  const database = new Database(await backend, directory);
  const session = new Session(database, schema);
  if (database.isNew) {
    const error = session.run(schema).find(({ type }) => type === 'E')?.body;
    const [code, message] = ['C', 'M'].map((field) => error && errorField(error, field));
    const limitation = limitationBehind(code ?? '', message ?? '');
    if (limitation !== undefined) inconclusive(`${limitation}. ${USE_THE_SERVER}`);
    else if (message !== undefined) observe({ schemaError: message });
  } else session.recover();
  const version = session.run('SHOW server_version').find(({ type }) => type === 'D');
  const greeting = greetingOf(version === undefined ? '' : firstValue(version));
  let isAsked = false;
  answerQuestions({
    keep: () => database.endSetup(),
    query(request: string) {
      // The test queries a copy of the server, so this rollback affects no program.
      if (!isAsked) session.recover();
      isAsked = true;
      return database.answer(Buffer.from(request, 'latin1')).bytes.toString('latin1');
    },
  });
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
    address: String(socket.remoteAddress),
    send: (bytes) => void socket.write(bytes),
    end: () => void socket.end(),
    settings: [],
    channels: new Set(),
    prepared: new Map(),
    cancellations: new Cancellations(),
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
      connection.settings.push(...settingsIn(startup));
      const lacking = unsupportedIn(connection.settings.join('; '));
      if (lacking === undefined) socket.write(greeting);
      else session.giveUp(connection, `PGlite has no ${lacking}`);
    }
    return onBytes;
  });
  socket.on('close', () => session.leave(connection));
}

/** The settings of a startup message, as SQL. */
function settingsIn(startup: Buffer): string[] {
  const given = parametersOf(startup);
  const options = (given.get('options') ?? '').matchAll(/(?:-c\s*|--)([\w.-]+)=((?:\\.|\S)*)/g);
  const flags = Array.from(options, ([, name = '', value = '']) => [
    name.replaceAll('-', '_'),
    value.replaceAll(/\\(.)/g, '$1'),
  ]);
  const others = [...given].filter(([name]) => !['user', 'database', 'options'].includes(name));
  return [...flags, ...others].map((pair) => {
    const texts = pair.map((text) => `'${text.replaceAll("'", "''")}'`);
    return `SELECT set_config(${texts.join(', ')}, false)`;
  });
}

/** Passes bytes between simulated sockets and a real Postgres server. It parses no SQL. */
import { createServer, type Socket } from 'node:net';
import { observe } from '../../observe.ts';
import type { Output } from '../bridge.ts';
import { inconclusive, misused } from '../misuse.ts';
import { greet } from '../postgres/greeting.ts';
import { errorField } from '../postgres/messages.ts';
import { Database } from './database.ts';
import { extensionAdvice } from './extensions.ts';
import { Statements } from './statements.ts';
import { StepLog } from './step-log.ts';

export interface ServerSettings {
  readonly port: number;
  readonly directory: string;
  /** Names the prepared database. */
  readonly setup: string;
  /** `Postgres 15.18`. */
  readonly engine: string;
  /** The setting `tcp_keepalives_idle`; 0: the two hours of Linux, which no run reaches. */
  readonly keepAliveMs: number;
}

interface Client {
  readonly socket: Socket;
  readonly statements: Statements;
}

export function start(settings: ServerSettings): void {
  observe({ engine: settings.engine });
  serve(settings, new StepLog(settings.directory));
}

function serve({ setup, port, keepAliveMs }: ServerSettings, log: StepLog): void {
  const clients = new Map<number, Client>();
  const database = new Database(setup, log, (output) => {
    const client = clients.get(output.connection);
    if (output.kind === 'closed') clients.delete(output.connection);
    deliver(output, client);
  });
  database.recover();
  let count = 0;
  const accept = (socket: Socket) =>
    greet(socket, (greeting) => {
      const id = ++count;
      const statements = new Statements(id, `${socket.remoteAddress}:${socket.remotePort}`);
      clients.set(id, { socket, statements });
      if (keepAliveMs > 0) socket.setKeepAlive(true, keepAliveMs);
      socket.on('close', () => clients.has(id) && database.take('close', id));
      database.take('open', id, greeting);
      return (bytes) => {
        if (!clients.has(id)) return;
        statements.fromClient(bytes);
        database.take('bytes', id, bytes);
      };
    });
  createServer(accept).listen(port);
}

function deliver(output: Output, client: Client | undefined): void {
  if (output.kind === 'failed') {
    const text = client?.statements.current?.text;
    return inconclusive(text === undefined ? output.why : `${output.why}: ${text}`);
  }
  if (client === undefined) return;
  const { socket, statements } = client;
  if (output.kind === 'closed') {
    statements.closed();
    socket.end();
  } else if (output.kind === 'blocked') statements.blocked(output.by);
  else {
    const bytes = Buffer.from(output.bytes, 'latin1');
    for (const { body } of statements.fromServer(bytes)) checkError(body);
    if (socket.writable) socket.write(bytes);
  }
}

/** Errors that come from this machine or from our setup must not be blamed on the program. */
function checkError(body: Buffer): void {
  const [code, message] = [errorField(body, 'C'), errorField(body, 'M')];
  const advice = extensionAdvice(message);
  if (/^invalid (?:frontend message type|message length)/.test(message)) {
    misused('a client does not speak the protocol of Postgres');
  } else if (advice !== null) {
    inconclusive(message + advice);
  } else if (['53100', '53200', '53400', '58030'].includes(code) && !message.includes('shared')) {
    inconclusive(`the real server has run out of resources on this machine: ${message}`);
  }
}

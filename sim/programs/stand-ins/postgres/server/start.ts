/** Passes bytes between simulated sockets and a real Postgres server. */
import { createServer, type Socket } from 'node:net';
import { observe } from '../../../node/observe.ts';
import type { Output } from '../../../node/bridge.ts';
import { inconclusive, misused } from '../../misuse.ts';
import { Cancellations } from '../cancellations.ts';
import { greet, parametersOf } from '../greeting.ts';
import { encode, errorField } from '../messages.ts';
import { answerQuestions } from '../../questions.ts';
import { Database } from './database.ts';
import { limitAdvice } from './limits.ts';
import { answerTest, type Login } from './questions.ts';
import { feedReplica, isReplica, standBy, type Primary } from './replication.ts';
import { noteSql } from '../answers.ts';
import { Statements } from './statements.ts';
import { StepLog } from './step-log.ts';

export interface ServerSettings {
  readonly port: number;
  readonly directory: string;
  /** Names the prepared database. */
  readonly setup: string;
  /** For example `Postgres 15.18`. */
  readonly engine: string;
  /** For the test's own queries. */
  readonly login: Login;
  /**
   * The setting `tcp_keepalives_idle`. 0 means Linux's default of two hours, which no run reaches.
   */
  readonly keepAliveMs: number;
  /** Null unless this server is a replica. */
  readonly primary: Primary | null;
}

interface Client {
  readonly socket: Socket;
  readonly statements: Statements;
  readonly cancellations: Cancellations;
  /** User and database, as the client named them. */
  readonly parameters: ReadonlyMap<string, string>;
}

type OnGreeting = (socket: Socket, greeting: Buffer) => (bytes: Buffer) => void;

export function start(settings: ServerSettings): void {
  const { engine, directory, primary, port } = settings;
  observe({ engine });
  const log = new StepLog(directory);
  let onGreeting = refuseAsStandby;
  const open = () => void (onGreeting = serve(settings, log));
  answerQuestions({ query: refuseQuery });
  if (primary === null) open();
  else standBy(primary, directory, log, open);
  createServer((socket) => greet(socket, (greeting) => onGreeting(socket, greeting))).listen(port);
}

function refuseQuery(): never {
  throw new Error('this server is a standby and accepts no queries: query its primary instead');
}

/** Rejects the connection like a standby with `hot_standby = off`. */
const refuseAsStandby: OnGreeting = (socket) => {
  const message = 'Mthe database system is not accepting connections';
  socket.end(encode('E', 'SFATAL', 'VFATAL', 'C57P03', message, ''));
  return () => undefined;
};

function serve({ setup, keepAliveMs, login }: ServerSettings, log: StepLog): OnGreeting {
  const clients = new Map<number, Client>();
  const database = new Database(setup, log, (output) => {
    const client = clients.get(output.connection);
    if (output.kind === 'closed') clients.delete(output.connection);
    deliver(output, client);
    toTest(output);
  });
  let count = 0;
  const toTest = answerTest(database, login, () => ++count);
  database.recover();
  return (socket, greeting) => {
    if (isReplica(greeting)) {
      feedReplica(socket, greeting, log);
      return () => undefined;
    }
    const id = ++count;
    const statements = new Statements(id, `${socket.remoteAddress}:${socket.remotePort}`);
    const address = String(socket.remoteAddress);
    statements.onEnd = (sql, error) => noteSql(address, sql, error);
    const cancellations = new Cancellations();
    clients.set(id, { socket, statements, cancellations, parameters: parametersOf(greeting) });
    if (keepAliveMs > 0) socket.setKeepAlive(true, keepAliveMs);
    socket.on('close', () => clients.has(id) && database.take('close', id));
    database.take('open', id, greeting);
    return (bytes) => {
      if (!clients.has(id)) return;
      statements.fromClient(bytes);
      database.take('bytes', id, cancellations.toServer(bytes));
    };
  };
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
    const bytes = client.cancellations.toClient(Buffer.from(output.bytes, 'latin1'));
    for (const { body } of statements.fromServer(bytes)) checkError(body, client);
    if (socket.writable) socket.write(bytes);
  }
}

/** Errors caused by the host machine or by Schism's setup must not be blamed on the program. */
function checkError(body: Buffer, client: Client): void {
  const [code, message] = [errorField(body, 'C'), errorField(body, 'M')];
  const advice = limitAdvice(message) ?? nameAdvice(message, client);
  if (/^invalid (?:frontend message type|message length)/.test(message)) {
    misused('a client sent an invalid Postgres message');
  } else if (advice !== null) {
    inconclusive(message + advice);
  } else if (['53100', '53200', '53400', '58030'].includes(code) && !message.includes('shared')) {
    inconclusive(`the real server has run out of resources on this machine: ${message}`);
  }
}

/** A second unknown name stands for the database with the schema, which SQL does not know. */
function nameAdvice(message: string, { parameters, statements }: Client): string | null {
  const name = parameters.get('database') ?? '';
  const isAlias =
    message === `database "${name}" does not exist` ||
    (message === 'cannot drop the currently open database' &&
      !statements.current?.text.match(/(?<=")[^"]+(?=")|[\w$]+/g)?.includes(name));
  return isAlias ? `; "${name}" stood for another database: set "database" or "databases"` : null;
}

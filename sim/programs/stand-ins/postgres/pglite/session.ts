/**
 * PGlite has one session, which connections use in turn. This matches Postgres only while no two
 * transactions overlap and no connection leaves session state behind. Otherwise the run is
 * inconclusive.
 */
import { inconclusive } from '../../misuse.ts';
import { noteSql } from '../answers.ts';
import type { Cancellations } from '../cancellations.ts';
import type { Database } from './database.ts';
import {
  definesRoutine,
  limitationBehind,
  hasSessionState,
  hasSetting,
  mayWrite,
} from './limits.ts';
import { unsupportedIn, USE_THE_SERVER, withoutComments } from './limits.ts';
import { decode, encode, errorField, textAt, type Message } from '../messages.ts';

export interface Connection {
  readonly id: number;
  /** The client's address. */
  readonly address: string;
  readonly send: (bytes: Buffer) => void;
  readonly end: () => void;
  /** The connection's SET statements, which are replayed whenever it gets the session back. */
  readonly settings: string[];
  readonly channels: Set<string>;
  /** The text of its prepared statements, by name. */
  readonly prepared: Map<string, string>;
  readonly cancellations: Cancellations;
}

/** On the real server a statement takes up to this long, so that the next one may overtake it. */
const STATEMENT_MS = 16;
const UNUSED_CHANNEL = 'nobody';
const CLEAN_UP = 'CLOSE ALL; SELECT pg_advisory_unlock_all(); DISCARD TEMP';
const RESET_SETTINGS =
  'SET SESSION AUTHORIZATION DEFAULT; RESET ROLE; RESET ALL; DISCARD SEQUENCES';

export class Session {
  private readonly database: Database;
  private readonly connections = new Set<Connection>();
  /** `holder` has an open transaction. `last` is the connection whose settings are in effect. */
  private holder: Connection | undefined;
  private last: Connection | undefined;
  /** The connection that has left state in the session, and the statement that did so. */
  private owner: { readonly connection: Connection; readonly sql: string } | undefined;
  private lastWrite: { readonly connection: Connection; readonly at: number } | undefined;
  /** A stored function leaves session state, and any statement might call it. */
  private hasStatefulRoutine = false;

  constructor(database: Database, schema: string) {
    this.database = database;
    this.noteRoutines(withoutComments(schema));
  }

  join(connection: Connection): void {
    this.connections.add(connection);
  }

  /** Discards the transaction and session state of the connections from before a restart. */
  recover(): void {
    this.rollBack();
    this.run('DISCARD ALL');
  }

  /**
   * ROLLBACK comes before Sync, which would commit. It also comes after Sync, because after an
   * error the server ignores all messages until a Sync.
   */
  private rollBack(): void {
    const rollback = encode('Q', 'ROLLBACK');
    for (const one of [rollback, encode('S'), rollback]) this.database.answer(one);
  }

  /** Rolls back the connection's open transaction, and drops its session state. */
  leave(connection: Connection): void {
    if (!this.connections.delete(connection)) return;
    if (this.holder === connection) {
      this.rollBack();
      this.holder = undefined;
    }
    if (this.owner?.connection !== connection) return;
    // No other connection has been served since this one left state, so no transaction is open.
    const names = this.run('SELECT quote_ident(name) FROM pg_prepared_statements WHERE from_sql');
    const rows = names.filter(({ type }) => type === 'D');
    this.run([CLEAN_UP, ...rows.map((row) => `DEALLOCATE ${firstValue(row)}`)].join('; '));
    this.owner = undefined;
  }

  /** Runs a group of messages that ends with one that expects a reply. */
  ask(connection: Connection, messages: readonly Message[]): void {
    if (!this.connections.has(connection)) return;
    const sql = withoutComments(messages.flatMap((one) => sqlOf(connection, one)).join(';'));
    const limitation =
      this.findLimitation(connection, sql) ?? this.answer(connection, messages, sql);
    if (limitation !== undefined) this.giveUp(connection, limitation);
  }

  giveUp(connection: Connection, limitation: string): void {
    inconclusive(`${limitation}. ${USE_THE_SERVER}`);
    connection.send(encode('E', 'SFATAL', 'VFATAL', 'C0A000', `M${limitation}`, ''));
    connection.end();
    this.leave(connection);
  }

  run(sql: string): Message[] {
    return decode(this.database.answer(encode('Q', sql)).bytes).messages;
  }

  private findLimitation(connection: Connection, sql: string): string | undefined {
    const { holder = connection, owner, lastWrite } = this;
    const lacking = unsupportedIn(sql);
    if (lacking !== undefined) return `PGlite has no ${lacking}`;
    const isRace =
      lastWrite !== undefined &&
      lastWrite.connection !== connection &&
      performance.now() - lastWrite.at < STATEMENT_MS &&
      mayWrite(sql);
    if (holder !== connection || isRace) {
      return `two transactions overlap, but PGlite runs one at a time (${shortened(sql)})`;
    }
    if (owner === undefined || owner.connection === connection) return undefined;
    return `connections share one session in PGlite, and one has left state in it (${owner.sql})`;
  }

  private noteRoutines(sql: string): void {
    if (!definesRoutine(sql)) return;
    this.hasStatefulRoutine ||= hasSessionState(sql) || unsupportedIn(sql) !== undefined;
  }

  /**
   * Sends PGlite's reply. If Postgres might have replied differently, returns the reason instead.
   */
  private answer(
    connection: Connection,
    messages: readonly Message[],
    sql: string,
  ): string | undefined {
    if (this.last !== connection) this.run([RESET_SETTINGS, ...connection.settings].join('; '));
    this.last = connection;
    const request = Buffer.concat(messages.map((message) => this.translate(connection, message)));
    const { cancellations } = connection;
    const { bytes, hasWritten } = this.database.answer(cancellations.toServer(request));
    const answers = decode(cancellations.toClient(bytes)).messages;
    const error = answers.find(({ type }) => type === 'E')?.body;
    const state = answers.findLast(({ type }) => type === 'Z')?.body.toString('latin1');
    const isPlain = this.holder === undefined && state === 'I' && error === undefined;
    this.holder = state === 'I' ? undefined : connection;
    if (hasWritten && state === 'I') this.lastWrite = { connection, at: performance.now() };
    this.noteRoutines(sql);
    // A semicolon within quotes would make `recordSettings` split a statement in the wrong place.
    const canRepeat = isPlain && !/\$\w*\$|\brollback\b|^[^']*(?:'[^']*'[^']*)*'[^']*;/i.test(sql);
    if (this.hasStatefulRoutine || hasSessionState(sql) || (hasSetting(sql) && !canRepeat)) {
      this.owner = { connection, sql: shortened(sql) };
    }
    if (error === undefined) recordSettings(connection, sql);
    const limitation = error && limitationBehind(errorField(error, 'C'), errorField(error, 'M'));
    if (limitation !== undefined) return limitation;
    noteOutcome(connection, messages, sql, error);
    const own = answers.filter(({ type }) => type !== 'A');
    connection.send(Buffer.concat(own.map(({ type, body }) => encode(type, body))));
    for (const message of answers) if (message.type === 'A') this.notify(message);
    return undefined;
  }

  /** Forwards a notification to every listener. The body has a process id, channel and payload. */
  private notify({ type, body }: Message): void {
    const channel = textAt(body, 4).text;
    for (const { channels, send } of this.connections) {
      if (channels.has(channel)) send(encode(type, body));
    }
  }

  /** Prefixes the names of prepared statements, so that each connection has its own namespace. */
  private translate(connection: Connection, { type, body }: Message): Buffer {
    const own = (name: string) => (name === '' ? '' : `c${connection.id}_${name}`);
    if (type === 'Q' && /^\s*unlisten\b/i.test(textAt(body).text)) {
      // Other connections may still be listening, so make this a no-op.
      return encode(type, `UNLISTEN ${UNUSED_CHANNEL}`);
    }
    if (type === 'P') {
      const { text, end } = textAt(body);
      return encode(type, own(text), body.subarray(end));
    }
    if (type === 'B') {
      const portal = textAt(body);
      const { text, end } = textAt(body, portal.end);
      return encode(type, portal.text, own(text), body.subarray(end));
    }
    if ((type === 'D' || type === 'C') && body[0] === 'S'.charCodeAt(0)) {
      return encode(type, body.subarray(0, 1), own(textAt(body, 1).text));
    }
    return encode(type, body);
  }
}

/** The SQL that a message runs. */
function sqlOf({ prepared }: Connection, { type, body }: Message): string[] {
  if (!'QPB'.includes(type)) return [];
  const first = textAt(body);
  if (type === 'Q') return [first.text];
  const second = textAt(body, first.end).text;
  if (type === 'B') return [prepared.get(second) ?? ''];
  prepared.set(first.text, second);
  return [];
}

/** Some drivers prepare a statement first, and never run it if that fails. */
function noteOutcome(
  { address }: Connection,
  messages: readonly Message[],
  sql: string,
  error: Buffer | undefined,
): void {
  if (error === undefined) return noteSql(address, sql);
  const parse = messages.find(({ type }) => type === 'P')?.body;
  const text = sql === '' && parse ? textAt(parse, textAt(parse).end).text : sql;
  noteSql(address, text, { code: errorField(error, 'C'), message: errorField(error, 'M') });
}

const shortened = (sql: string) => sql.trim().replaceAll(/\s+/g, ' ').slice(0, 80);

/** The first value of a DataRow message. It follows the column count and its own length. */
export const firstValue = ({ body }: Message): string => body.toString('utf8', 6);

/** Records a connection's SET, LISTEN and UNLISTEN statements. */
function recordSettings({ settings, channels }: Connection, text: string): void {
  for (const sql of text.split(';')) {
    const [, word = '', rest = ''] = /^\s*(\w+)\s*([^]*?)\s*$/.exec(sql) ?? [];
    const name = rest.startsWith('"') ? rest.slice(1, -1) : rest.toLowerCase();
    switch (word.toLowerCase()) {
      case 'set':
        if (!/^(?:local|transaction|constraints)\b/i.test(rest)) settings.push(sql);
        break;
      case 'listen':
        channels.add(name);
        break;
      case 'unlisten':
        if (name === '*') channels.clear();
        else channels.delete(name);
        break;
    }
  }
}

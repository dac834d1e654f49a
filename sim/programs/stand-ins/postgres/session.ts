/**
 * PGlite is one session, and connections take turns: who is within a transaction keeps the turn
 * until its end, so that transactions run one after the other. That satisfies every level of
 * isolation. What belongs to one connection only, and could be seen by others here, is refused.
 */
import type { Database } from './database.ts';
import { decode, encode, textAt, type Message } from './messages.ts';

export interface Connection {
  readonly id: number;
  readonly send: (bytes: Buffer) => void;
  readonly end: () => void;
  /** What the connection has set for itself, to be set again when its turn comes. */
  readonly settings: string[];
  readonly channels: Set<string>;
}

const refusals: readonly (readonly [RegExp, string])[] = [
  [
    /\bpg_(?:try_)?advisory_(?:lock|unlock)(?!_?\w*xact)/i,
    'this stand-in has one session for all connections: advisory locks last for a transaction at ' +
      'most, see pg_advisory_xact_lock',
  ],
  [
    /\bcreate\s+(?:(?:global|local)\s+)?temp(?:orary)?\b(?![^;]*\bon\s+commit\s+drop\b)/i,
    'this stand-in has one session for all connections: temporary tables have to be dropped on ' +
      'commit',
  ],
  [/\bcopy\b[^;]*\bfrom\s+stdin\b/i, 'this stand-in has no COPY FROM STDIN: use INSERT'],
];

const TURNS =
  'this stand-in has one session for all connections: transactions take turns, so locks and ' +
  'isolation between them are not tested';
const PATIENCE_MS = 1000;

export class Session {
  private readonly database: Database;
  private readonly connections = new Set<Connection>();
  private readonly waiting: { connection: Connection; messages: readonly Message[] }[] = [];
  /** Who has the turn, and whose settings are in force. */
  private holder: Connection | undefined;
  private last: Connection | undefined;
  private patience: ReturnType<typeof setTimeout> | undefined;
  private hasWarned = false;

  constructor(database: Database) {
    this.database = database;
  }

  join(connection: Connection): void {
    this.connections.add(connection);
  }

  /** After a restart nothing is left of the connections of before. */
  recover(): void {
    this.rollBack();
    this.run('DISCARD ALL');
  }

  /** A Sync would commit what has not failed, and after a failure nothing is heard before one. */
  private rollBack(): void {
    const rollback = encode('Q', 'ROLLBACK');
    for (const one of [rollback, encode('S'), rollback]) this.database.answer(one);
  }

  /** An open transaction is undone, and others go on. */
  leave(connection: Connection): void {
    if (!this.connections.delete(connection)) return;
    const kept = this.waiting.filter((one) => one.connection !== connection);
    this.waiting.splice(0, this.waiting.length, ...kept);
    if (this.holder !== connection) return;
    this.rollBack();
    this.holder = undefined;
    this.goOn();
  }

  /** Messages that ask for an answer together. They wait if it is another connection's turn. */
  ask(connection: Connection, messages: readonly Message[]): void {
    if (!this.connections.has(connection)) return;
    this.waiting.push({ connection, messages });
    this.goOn();
  }

  private goOn(): void {
    for (;;) {
      const { holder } = this;
      const index = this.waiting.findIndex(
        ({ connection }) => holder === undefined || connection === holder,
      );
      const [next] = index === -1 ? [] : this.waiting.splice(index, 1);
      if (next === undefined) break;
      clearTimeout(this.patience);
      this.patience = undefined;
      this.answer(next.connection, next.messages);
    }
    if (this.waiting.length === 0) return;
    if (!this.hasWarned) console.error(TURNS);
    this.hasWarned = true;
    this.patience ??= setTimeout(() => this.evict(), PATIENCE_MS);
  }

  /** Else a client that has vanished within a transaction would hold up all others for ever. */
  private evict(): void {
    const { holder } = this;
    this.patience = undefined;
    if (holder === undefined || this.waiting.length === 0) return;
    const why = `${TURNS}; this one was idle for ${PATIENCE_MS} ms while others waited`;
    holder.send(encode('E', 'SFATAL', 'VFATAL', 'C25P03', `M${why}`, ''));
    holder.end();
    this.leave(holder);
  }

  run(sql: string): Message[] {
    return decode(this.database.answer(encode('Q', sql))).messages;
  }

  private answer(connection: Connection, messages: readonly Message[]): void {
    if (this.last !== connection) {
      this.run('RESET ALL');
      for (const setting of connection.settings) this.run(setting);
    }
    this.last = connection;
    this.holder = connection;
    const bytes = Buffer.concat(messages.map((message) => this.translate(connection, message)));
    const refusal = messages.map(refusalOf).find((reason) => reason !== undefined);
    const answers =
      refusal === undefined
        ? decode(this.database.answer(bytes)).messages
        : this.run(`DO $$ BEGIN RAISE feature_not_supported USING MESSAGE = '${refusal}'; END $$`);
    const own = answers.filter((message) => message.type !== 'A');
    connection.send(Buffer.concat(own.map(({ type, body }) => encode(type, body))));
    for (const message of answers) if (message.type === 'A') this.notify(message);
    const state = answers.findLast(({ type }) => type === 'Z')?.body.toString('latin1');
    if (state === 'I') this.holder = undefined;
    if (!answers.some(({ type }) => type === 'E')) remember(connection, messages);
  }

  /** Everybody who listens hears it; the body has a process, the channel and the payload. */
  private notify({ type, body }: Message): void {
    const channel = textAt(body, 4).text;
    for (const { channels, send } of this.connections) {
      if (channels.has(channel)) send(encode(type, body));
    }
  }

  /** Names of prepared statements are the connection's own. */
  private translate(connection: Connection, { type, body }: Message): Buffer {
    const own = (name: string) => (name === '' ? '' : `c${connection.id}_${name}`);
    if (type === 'Q' && /^\s*unlisten\b/i.test(textAt(body).text)) {
      // Others may still listen.
      return encode(type, 'UNLISTEN nobody');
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

/** The SQL of a message, if it has any. */
function sqlOf({ type, body }: Message): string {
  if (type === 'Q') return textAt(body).text;
  return type === 'P' ? textAt(body, textAt(body).end).text : '';
}

const refusalOf = (message: Message): string | undefined =>
  refusals.find(([pattern]) => pattern.test(sqlOf(message)))?.[1];

/** What a connection has asked for itself. */
function remember({ settings, channels }: Connection, messages: readonly Message[]): void {
  for (const sql of messages.flatMap((message) => sqlOf(message).split(';'))) {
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

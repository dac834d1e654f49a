/** The state of a Redis server: its databases, its clients, and the listeners to its writes. */
import { Client, type Wire } from './client.ts';
import { Database, type DatabaseHost } from './database.ts';
import { Pause } from './pause.ts';
import { DumpFile } from './persistence/dump-file.ts';
import { Replication } from './replicas.ts';
import type { Settings } from './settings.ts';
import { Timing } from './timing.ts';
import type { Reply } from './reply.ts';
import type { Listener } from './listener.ts';

export const randomId = (): string =>
  Array.from({ length: 40 }, () => Math.floor(Math.random() * 16).toString(16)).join('');

export class Server implements DatabaseHost {
  readonly settings: Settings;
  readonly commands: Commands;
  readonly databases: Database[];
  readonly clients = new Map<number, Client>();
  readonly listeners: Listener[] = [];
  /** Sources of scripts by their hash. */
  readonly scripts = new Map<string, string>();
  /** The random number generator of scripts. Its seed is the same at every start. */
  readonly random = { state: 0x1234abcd330en };
  readonly startedAt: number;
  /** How many writes have changed something. */
  changes = 0;
  commandCount = 0;
  expiredCount = 0;
  /**
   * True while commands from a primary or a file are applied. They bypass write checks and expiry.
   */
  isReplaying = false;
  readonly runId = randomId();
  readonly replication: Replication;
  readonly dump: DumpFile;
  readonly timing: Timing;
  readonly pause: Pause;

  readonly watching = new Set<Client>();
  /** Blocked clients, in the order in which they blocked. */
  readonly blocked = new Set<Client>();
  /** Keys that have changed since blocked clients were last tried, in that order. */
  readonly ready: (readonly [Database, string])[] = [];
  private readonly clientsWithOutput = new Set<Client>();
  private batch: (readonly string[])[] | undefined;
  private batchDatabase = 0;
  private nextClientId = 1;
  private sweepTimer: ReturnType<typeof setTimeout> | undefined;
  private sweepAt = Infinity;
  /** No key of any database expires before this time. */
  private nextExpiry = Infinity;
  private secondsTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(settings: Settings, commands: Commands) {
    this.settings = settings;
    this.commands = commands;
    this.startedAt = this.now();
    this.timing = new Timing(() => this.flush());
    this.pause = new Pause(this.timing);
    this.dump = new DumpFile(this);
    this.replication = new Replication(this);
    this.listeners.push(this.replication);
    this.databases = Array.from(
      { length: settings.databases },
      (_none, index) => new Database(index, this),
    );
  }

  now(): number {
    return Date.now();
  }

  connect(address: string, wire: Wire): Client {
    const id = this.nextClientId++;
    const authenticated = this.settings.password === null;
    const identity = { id, address, createdAt: this.now(), authenticated };
    const client = new Client(identity, wire, (sender) => this.clientsWithOutput.add(sender));
    this.clients.set(id, client);
    return client;
  }

  disconnect(client: Client): void {
    client.closing = true;
    this.clients.delete(client.id);
    client.blocked?.timeout?.cancel();
    this.blocked.delete(client);
    this.watching.delete(client);
    this.replication.replicas.delete(client);
  }

  /** Closes a connection from the server's side. Buffered replies are still sent. */
  drop(client: Client): void {
    client.close();
    this.disconnect(client);
  }

  database(client: Client): Database {
    const database = this.databases[client.database];
    if (database === undefined) throw new Error(`there is no database ${client.database}`);
    return database;
  }

  changed(database: Database, key: string): void {
    this.changes += 1;
    this.nextExpiry = Math.min(this.nextExpiry, database.nextExpiry);
    this.failWatchers(database, key);
    if (this.blocked.size > 0) this.ready.push([database, key]);
  }

  expired(database: Database, key: string): 'remove' | 'hide' | 'keep' {
    if (this.isReplaying) return 'keep';
    if (!this.removesExpired) return 'hide';
    this.expiredCount += 1;
    this.failWatchers(database, key);
    this.propagate(database.index, [['DEL', key]]);
    return 'remove';
  }

  private get removesExpired(): boolean {
    return this.replication.primary === undefined && !this.pause.isOn;
  }

  private failWatchers(database: Database, key: string): void {
    for (const client of this.watching) {
      if (client.watched.get(database.index)?.has(key) === true) client.watchFailed = true;
    }
  }

  /** Propagates writes to replicas and the append-only file. In a transaction, buffers them. */
  propagate(database: number, commands: readonly (readonly string[])[]): void {
    if (this.batch !== undefined) {
      this.selectInBatch(database);
      this.batch.push(...commands);
    } else if (commands.length > 0) {
      for (const listener of this.listeners) listener.record(database, commands);
    }
  }

  get isInTransaction(): boolean {
    return this.batch !== undefined;
  }

  /** Runs `body`, and propagates all its writes as one transaction. */
  inTransaction<Result>(database: number, body: () => Result): Result {
    if (this.batch !== undefined) return body();
    const batch: (readonly string[])[] = [];
    this.batch = batch;
    this.batchDatabase = database;
    try {
      return body();
    } finally {
      this.selectInBatch(database);
      this.batch = undefined;
      this.propagate(database, batch.length > 1 ? [['MULTI'], ...batch, ['EXEC']] : batch);
    }
  }

  private selectInBatch(database: number): void {
    if (database !== this.batchDatabase) this.batch?.push(['SELECT', String(database)]);
    this.batchDatabase = database;
  }

  /** Ends a batch of commands: persists the writes, sends the replies, and then sets timers. */
  flush(): void {
    this.timing.endDue();
    for (const listener of this.listeners) listener.beforeReplies();
    for (const client of this.clientsWithOutput) client.flush();
    this.clientsWithOutput.clear();
    this.planSweep();
    this.planSecond();
    this.dump.plan();
  }

  /** Cancels all timers, and closes replication links and files. */
  stop(): void {
    clearTimeout(this.sweepTimer);
    clearTimeout(this.secondsTimer);
    this.pause.end();
    this.dump.stop();
    this.replication.primary?.close();
    for (const listener of this.listeners) listener.stop();
  }

  /** Sets a single timer for the next key that expires. */
  private planSweep(): void {
    if (!this.removesExpired) return;
    const next = this.nextExpiry;
    if (next >= this.sweepAt) return;
    clearTimeout(this.sweepTimer);
    this.sweepAt = next;
    const delay = this.timing.delayFor(Math.max(1, next - this.now()));
    this.sweepTimer = setTimeout(() => {
      this.sweepAt = Infinity;
      for (const database of this.databases) database.sweep();
      this.nextExpiry = Math.min(...this.databases.map(({ nextExpiry }) => nextExpiry));
      this.flush();
    }, delay);
  }

  /**
   * Schedules the once-a-second work. Without such work no timer is set, which keeps runs short.
   */
  private planSecond(): void {
    if (this.replication.replicas.size === 0 && this.settings.timeout === 0) return;
    this.secondsTimer ??= setTimeout(() => {
      this.secondsTimer = undefined;
      this.replication.everySecond();
      if (this.settings.timeout > 0) this.dropIdleClients();
      this.flush();
    }, 1000);
  }

  private dropIdleClients(): void {
    for (const client of this.clients.values()) {
      const isWaiting = client.blocked !== undefined || this.pause.holds(client);
      if (isWaiting || client.kind !== 'normal' || client.subscriptionCount > 0) continue;
      if (this.now() - client.activeAt > 1000 * this.settings.timeout) this.drop(client);
    }
  }
}

/** One execution of a command. */
export interface Call {
  readonly server: Server;
  readonly client: Client;
  readonly database: Database;
  /** Whether the command may block. False within a transaction or a script. */
  readonly mayBlock: boolean;
  /**
   * The commands to propagate instead of this one, if replaying it would have a different effect.
   */
  propagateAs: readonly (readonly string[])[] | undefined;
}

/** `args` excludes the command name. Their number has been checked against the arity. */
export type Run = (call: Call, ...args: string[]) => Reply;

/** Positions of the first key, the last one (-1 is the end) and the step between them. */
export type Keys = readonly [first: number, last: number, step: number];

export interface Command {
  /** The number of arguments, including the name. A negative value -n means at least n. */
  readonly arity: number;
  readonly flags: readonly string[];
  readonly keys: Keys;
  readonly run: Run;
}

export type Commands = Readonly<Record<string, Command>>;

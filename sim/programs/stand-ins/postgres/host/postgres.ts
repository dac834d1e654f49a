/** One real Postgres server: applies the schema, takes a snapshot, and then takes steps. */
import { basename, join } from 'node:path';
import type { Outcome, Output, Step } from '../../../node/bridge.ts';
import { isCancelRequest, parametersOf, startupMessage } from '../greeting.ts';
import { encode, textAt } from '../messages.ts';
import type { InitScript } from '../options.ts';
import { ServerError } from './cache.ts';
import type { Installation } from './installation.ts';
import { explain, messagesIn, missingIn, NO_SUCH_ROLE, tableIn } from './replies.ts';
import { clusterTemplate, DEFAULT_NAME } from './template.ts';
import { quotedName, quotedText, runScript, SqlError, type Session } from './psql.ts';
import type { Server } from './states.ts';
import { Supervisor, type Command } from './supervisor.ts';

export interface Setup {
  readonly installation: Installation;
  readonly user?: string | undefined;
  readonly database?: string | undefined;
  readonly schema: string;
  readonly init?: readonly InitScript[];
  readonly extensions: readonly string[];
  readonly databases: readonly string[];
  readonly settings: Readonly<Record<string, string | number | boolean>>;
  /** Repeats the steps of the setup. Throws unless the server gives the same replies. */
  readonly replay?: (server: Server) => void;
}

/** No background work, small memory because each reset copies it, and only a Unix socket. */
const SETTINGS = `listen_addresses= unix_socket_directories=.. autovacuum=off jit=off
  max_parallel_workers_per_gather=0 max_parallel_maintenance_workers=0 max_worker_processes=0
  max_logical_replication_workers=0 max_wal_senders=0 wal_level=minimal checkpoint_timeout=1d
  max_wal_size=10GB wal_init_zero=off recovery_init_sync_method=syncfs restart_after_crash=off
  shared_buffers=8MB huge_pages=off dynamic_shared_memory_type=mmap min_dynamic_shared_memory=1MB
  temp_file_limit=1GB timezone=UTC log_min_messages=fatal log_min_error_statement=panic
  logging_collector=off log_destination=stderr archive_mode=off ssl=off
  log_line_prefix= update_process_title=off`.split(/\s+/);

const EPOCH = Date.UTC(2026, 0, 1) * 1000;
const PAUSES_PER_REQUEST = 2;
const MOST_WAKES = 10_000;
/** The connection on which a missing name is created. Clients have positive numbers. */
const NAMING = -1;
const UNHINDERED = { default_transaction_read_only: 'off', synchronous_commit: 'on' };
const SUPERUSER = 'LOGIN SUPERUSER CREATEDB CREATEROLE REPLICATION BYPASSRLS';

export class PostgresServer implements Server {
  private readonly supervisor: Supervisor;
  /** The steady clock of the setup. */
  private elapsed = 1;
  private readonly superuser: string;
  private readonly delaysCommits: boolean;
  /** The database with the schema. Null until the test or a connection has named it. */
  private database: string | null;
  private frozenDatabase: string | null = null;

  constructor(setup: Setup) {
    const { bin, major } = setup.installation;
    this.superuser = setup.user ?? DEFAULT_NAME;
    this.database = setup.database ?? null;
    this.delaysCommits = 'commit_delay' in setup.settings;
    const settings = [
      ...SETTINGS,
      ...(major >= 18 ? ['io_method=sync'] : []),
      ...Object.entries(setup.settings).map(([name, value]) => `${name}=${value}`),
    ];
    const args = ['-D', 'data', ...settings.flatMap((one) => ['-c', one])];
    this.supervisor = new Supervisor(join(bin, 'postgres'), args);
    try {
      const template = clusterTemplate(setup.installation, this.supervisor.folder);
      this.control({ kind: 'load', bytes: basename(template) });
      this.prepare(setup);
    } catch (error) {
      this.close();
      throw error;
    }
  }

  close(): void {
    this.supervisor.close();
  }

  reset(): void {
    this.control({ kind: 'reset' });
    this.database = this.frozenDatabase;
  }

  take([kind, connection, wall, steady, seed, bytes]: Step): Outcome {
    const moment = { wall, steady, seed };
    if (kind === 'open') return this.open({ kind, connection, ...moment, bytes });
    if (kind === 'crash') return this.supervisor.send({ kind: 'boot', ...moment });
    return this.supervisor.send({ kind, connection, ...moment, bytes, pauses: PAUSES_PER_REQUEST });
  }

  /**
   * Any user and database may connect. An unknown user becomes a superuser. The first unknown
   * database name becomes the name of the database with the schema, and later ones stand for it.
   */
  private open(command: Command): Outcome {
    const greeting = Buffer.from(command.bytes ?? '', 'latin1');
    if (isCancelRequest(greeting)) return this.supervisor.send(command);
    const given = parametersOf(greeting);
    // Clients take a missing user from the environment, which a simulated program may lack.
    const user = given.get('user') || this.superuser;
    const database = given.get('database') || user;
    const openAs = (name: string) => {
      const parameters = new Map([...given, ['user', user], ['database', name]]);
      const bytes = startupMessage(parameters, greeting.readUInt32BE(4)).toString('latin1');
      return this.supervisor.send({ ...command, bytes });
    };
    const first = openAs(database);
    if (missingIn(first, command) === null) return first;
    const isNewUser = missingIn(first, command) === NO_SUCH_ROLE;
    const others = first.outputs.filter(({ connection }) => connection !== command.connection);
    if (isNewUser || this.database === null) {
      others.push(...this.name(command, isNewUser ? user : null, database));
    }
    let reply = isNewUser ? openAs(database) : null;
    if (reply === null || missingIn(reply, command) !== null) reply = openAs(this.mainDatabase);
    // If a crash loses this step, the next connection creates the names again: no sync is needed.
    return { ...reply, outputs: [...others, ...reply.outputs], hasSynced: first.hasSynced };
  }

  private get mainDatabase(): string {
    return this.database ?? DEFAULT_NAME;
  }

  /** Returns what other connections received meanwhile. */
  private name(command: Command, user: string | null, database: string): Output[] {
    const name = quotedText(database);
    // ALTER DATABASE refuses to rename a database that is in use.
    const rename = `UPDATE pg_database SET datname = ${name} WHERE datname = '${DEFAULT_NAME}'
      AND NOT EXISTS (SELECT FROM pg_database WHERE datname = ${name})`;
    const sql = [
      ...(user === null ? [] : [`CREATE ROLE ${quotedName(user)} ${SUPERUSER}`]),
      ...(this.database === null ? [rename] : []),
    ];
    // A delayed commit holds the log's lock while it sleeps, and this step cannot wait for that.
    // Only a database's new name must be flushed: the next connection creates a lost role again.
    const mayRename = this.database === null && database !== DEFAULT_NAME;
    const undelayed = { commit_delay: '0', synchronous_commit: mayRename ? 'on' : 'off' };
    const settings = this.delaysCommits ? { ...UNHINDERED, ...undelayed } : UNHINDERED;
    const parameters = { user: this.superuser, database: this.mainDatabase, ...settings };
    const all = [
      startupMessage(Object.entries(parameters)),
      encode('Q', sql.join(';')),
      encode('X'),
    ];
    const bytes = Buffer.concat(all).toString('latin1');
    const reply = this.supervisor.send({ ...command, connection: NAMING, bytes });
    if (!reply.outputs.some((one) => one.kind === 'closed' && one.connection === NAMING)) {
      throw new ServerError(`a lock keeps Schism from creating the names of a new connection`);
    }
    const tags = messagesIn(reply, NAMING).filter(({ type }) => type === 'C');
    if (tags.some(({ body }) => textAt(body).text === 'UPDATE 1')) this.database = database;
    return reply.outputs.filter(({ connection }) => connection !== NAMING);
  }

  private prepare(setup: Setup): void {
    const { schema, init = [], extensions, databases, replay } = setup;
    const hasNames = this.superuser !== DEFAULT_NAME || this.mainDatabase !== DEFAULT_NAME;
    if (hasNames || schema !== '' || init.length + extensions.length + databases.length > 0) {
      this.control({ kind: 'boot' });
      this.fill(setup);
      // A frozen process must have no data file open, and only a new one has none.
      this.control({ kind: 'shut down' });
    }
    if (replay !== undefined) {
      this.bootWarm(0);
      replay(this);
      this.control({ kind: 'shut down' });
    }
    this.bootWarm(1);
    this.control({ kind: 'freeze' });
    this.frozenDatabase = this.database;
  }

  private fill({ schema, init = [], extensions, databases }: Setup): void {
    const { superuser } = this;
    if (superuser !== DEFAULT_NAME || this.mainDatabase !== DEFAULT_NAME) {
      const first = this.connect(DEFAULT_NAME, DEFAULT_NAME);
      // ALTER ROLE refuses to rename the role of the session.
      first.query(`UPDATE pg_authid SET rolname = ${quotedText(superuser)} WHERE oid = 10`);
      const name = this.mainDatabase;
      if (name !== DEFAULT_NAME) first.query(`CREATE DATABASE ${quotedName(name)}`);
      first.close();
    }
    for (const name of extensions) {
      const sql = `CREATE EXTENSION IF NOT EXISTS ${quotedName(name)} CASCADE`;
      this.run(sql, `the extension ${name} cannot be created`);
    }
    this.run(schema, 'the schema fails');
    for (const script of init) {
      runScript(script, superuser, this.mainDatabase, (user, name) => this.connect(user, name));
    }
    for (const name of new Set(databases)) {
      const sql = `CREATE DATABASE ${quotedName(name)} TEMPLATE ${quotedName(this.mainDatabase)}`;
      if (name !== this.mainDatabase) this.run(sql, `the database ${name} cannot be created`);
    }
  }

  /** `connection` is 1 if this server is going to be frozen. */
  private bootWarm(connection: 0 | 1): void {
    this.control({ kind: 'boot', connection });
    // The first connection writes caches that make all later ones faster.
    this.run('SELECT count(*) FROM pg_class', 'the server does not answer');
  }

  private control(command: Pick<Command, 'kind' | 'connection' | 'bytes'>): Outcome {
    const { elapsed } = this;
    const timed = { ...command, wall: EPOCH + elapsed, steady: elapsed, seed: this.elapsed++ };
    return command.kind === 'open' ? this.open(timed) : this.supervisor.send(timed);
  }

  /** Runs SQL on a new connection. */
  private run(sql: string, failure: string): void {
    try {
      const session = this.connect(this.superuser, this.mainDatabase);
      session.query(sql);
      session.close();
    } catch (error) {
      throw error instanceof SqlError ? new ServerError(`${failure}: ${error.message}`) : error;
    }
  }

  /** The setup has one connection at a time. */
  private connect(user: string, database: string): Session {
    const exchange = (kind: 'open' | 'bytes', request: Buffer, sql = '') => {
      let reply = this.control({ kind, connection: 1, bytes: request.toString('latin1') });
      const messages = messagesIn(reply, 1);
      const isOver = () =>
        messages.at(-1)?.type === 'Z' || reply.outputs.some((one) => one.kind === 'closed');
      for (let wakes = 0; !isOver(); wakes++) {
        if (reply.wakeAt === 0 || wakes === MOST_WAKES) throw new SqlError('it does not finish');
        this.elapsed = reply.wakeAt;
        reply = this.control({ kind: 'wake' });
        messages.push(...messagesIn(reply, 1));
      }
      const error = messages.find(({ type }) => type === 'E');
      if (error !== undefined) throw new SqlError(explain(error.body, sql));
      return tableIn(messages);
    };
    exchange('open', startupMessage(Object.entries({ user, database })));
    return {
      query(sql, copied) {
        const input = copied === undefined ? [] : [encode('d', Buffer.from(copied)), encode('c')];
        return exchange('bytes', Buffer.concat([encode('Q', sql), ...input]), sql);
      },
      close: () => void this.control({ kind: 'close', connection: 1 }),
    };
  }
}

/** One real Postgres server: applies the schema, takes a snapshot, and then takes steps. */
import { basename, join } from 'node:path';
import type { Outcome, Step } from '../../node/bridge.ts';
import { extensionAdvice } from '../postgres-server/extensions.ts';
import { isCancelRequest, parametersOf, startupMessage } from '../postgres/greeting.ts';
import { decode, encode, errorField } from '../postgres/messages.ts';
import { ServerError } from './cache.ts';
import type { Installation } from './installation.ts';
import { ADMIN, clusterTemplate, OWNER } from './postgres-template.ts';
import type { Server } from './states.ts';
import { Supervisor, type Command, type Reply } from './supervisor.ts';

export interface Setup {
  readonly installation: Installation;
  readonly schema: string;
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
  log_line_prefix= update_process_title=off`.split(/\s+/);

const EPOCH = Date.UTC(2026, 0, 1) * 1000;
const PAUSES_PER_REQUEST = 2;
const MOST_WAKES = 10_000;
const [NO_SUCH_ROLE, NO_SUCH_DATABASE] = ['28000', '3D000'];

const quoted = (name: string) => `"${name.replaceAll('"', '""')}"`;

export class PostgresServer implements Server {
  private readonly supervisor: Supervisor;
  /** The steady clock of the setup. */
  private elapsed = 1;
  private hasNames = false;

  constructor(setup: Setup) {
    const { bin, major } = setup.installation;
    const settings = [
      ...SETTINGS,
      ...(major >= 16 ? ['createrole_self_grant=set,inherit'] : []),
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
  }

  take([kind, connection, wall, steady, seed, bytes]: Step): Outcome {
    const moment = { wall, steady, seed };
    const { hasNames, ...outcome } =
      kind === 'open'
        ? this.open({ kind, connection, ...moment, bytes })
        : kind === 'crash'
          ? this.supervisor.send({ kind: 'boot', ...moment })
          : this.supervisor.send({
              kind,
              connection,
              ...moment,
              bytes,
              pauses: PAUSES_PER_REQUEST,
            });
    this.hasNames = hasNames;
    return outcome;
  }

  /** Any user and database may connect. A name that does not exist is replaced by the owner's. */
  private open(command: Command): Reply {
    const greeting = Buffer.from(command.bytes ?? '', 'latin1');
    if (isCancelRequest(greeting)) return this.supervisor.send(command);
    const given = parametersOf(greeting);
    let user = given.get('user') ?? OWNER;
    let database = given.get('database') || user;
    if (!this.hasNames || user === ADMIN) user = OWNER;
    if (!this.hasNames && database !== 'template1') database = OWNER;
    for (;;) {
      const parameters = new Map([...given, ['user', user], ['database', database]]);
      const bytes = startupMessage(parameters, greeting.readUInt32BE(4)).toString('latin1');
      const reply = this.supervisor.send({ ...command, bytes });
      const error = messagesIn(reply, command.connection).find(({ type }) => type === 'E');
      const field = (letter: string) => (error === undefined ? '' : errorField(error.body, letter));
      const isMissing = field('M').endsWith('does not exist');
      if (isMissing && field('C') === NO_SUCH_ROLE && user !== OWNER) user = OWNER;
      else if (field('C') === NO_SUCH_DATABASE && database !== OWNER) database = OWNER;
      else return reply;
    }
  }

  private prepare({ schema, extensions, databases, replay }: Setup): void {
    if (schema !== '' || extensions.length + databases.length > 0) {
      this.control({ kind: 'boot' });
      for (const name of extensions) {
        const sql = `CREATE EXTENSION IF NOT EXISTS ${quoted(name)} CASCADE`;
        this.run(ADMIN, sql, `the extension ${name} cannot be created`);
      }
      this.run(OWNER, schema, 'the schema fails');
      for (const name of new Set(databases)) {
        const sql = `CREATE DATABASE ${quoted(name)} TEMPLATE ${OWNER}`;
        if (name !== OWNER) this.run(OWNER, sql, `the database ${name} cannot be created`);
      }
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
  }

  /** `connection` is 1 if this server is going to be frozen. */
  private bootWarm(connection: 0 | 1): void {
    this.control({ kind: 'boot', connection });
    // The first connection writes caches that make all later ones faster.
    this.run(OWNER, 'SELECT count(*) FROM pg_class', 'the server does not answer');
  }

  private control(command: Pick<Command, 'kind' | 'connection' | 'bytes'>): Reply {
    const { elapsed } = this;
    const moment = { wall: EPOCH + elapsed, steady: elapsed, seed: this.elapsed++ };
    const reply = this.supervisor.send({ ...command, ...moment });
    this.hasNames = reply.hasNames;
    return reply;
  }

  /** Runs SQL on a new connection. */
  private run(user: string, sql: string, failure: string): void {
    const greeting = startupMessage(Object.entries({ user, database: OWNER }));
    const bytes = Buffer.concat([greeting, encode('Q', sql), encode('X')]).toString('latin1');
    let reply = this.control({ kind: 'open', connection: 1, bytes });
    for (let wakes = 0; ; wakes++) {
      const error = messagesIn(reply, 1).find(({ type }) => type === 'E');
      if (error !== undefined) throw new ServerError(`${failure}: ${explain(error.body, sql)}`);
      if (reply.outputs.some(({ kind }) => kind === 'closed')) return;
      if (reply.wakeAt === 0 || wakes === MOST_WAKES) {
        throw new ServerError(`${failure}: it does not finish`);
      }
      this.elapsed = reply.wakeAt;
      reply = this.control({ kind: 'wake' });
    }
  }
}

function messagesIn({ outputs }: Reply, connection: number | undefined) {
  const own = outputs.filter((output) => output.connection === connection);
  const text = own.map((output) => (output.kind === 'data' ? output.bytes : '')).join('');
  return decode(Buffer.from(text, 'latin1')).messages;
}

/** The message of an error, with its line and the remedy where we know one. */
function explain(error: Buffer, sql: string): string {
  const [message, position] = [errorField(error, 'M'), Number(errorField(error, 'P'))];
  const line =
    Array.from(sql)
      .slice(0, position)
      .filter((sign) => sign === '\n').length + 1;
  const place = position > 0 && sql.includes('\n') ? ` (line ${line})` : '';
  return `${message}${place}${extensionAdvice(message) ?? ''}`;
}

/** Chooses the engine behind `postgres()`, and prepares the real server. */
import { BundleError } from '../code/index.ts';
import type { ServerSettings } from '../stand-ins/postgres-server/start.ts';
import type { PostgresSettings } from '../stand-ins/postgres/options.ts';
import { turn } from '../turn.ts';
import { hash, ServerError } from './cache.ts';
import { findInstallation, HOW_TO_INSTALL, type Installation } from './installation.ts';
import { PostgresServer } from './postgres.ts';
import { register, takeStep } from './states.ts';

interface Choice {
  /** A folder of `stand-ins/`. */
  readonly program: string;
  readonly settings: object;
}

const SERVER_ONLY = ['bin', 'databases', 'settings'] as const;

/** `host` is the first node that runs it. Throws a `BundleError` with the remedy. */
export function choosePostgres(options: PostgresSettings, host: string): Choice {
  const variable = process.env['SCHISM_POSTGRES'] || undefined;
  const needed = SERVER_ONLY.find((name) => options[name] !== undefined);
  const engine = options.engine ?? (variable === 'pglite' && !needed ? 'pglite' : undefined);
  const embedded = { program: 'postgres', settings: options };
  if (engine === 'pglite') {
    if (needed === undefined) return embedded;
    throw new BundleError(`options of postgres: ${needed} needs the real server, not PGlite`);
  }
  const bin = options.bin ?? (variable === 'pglite' ? undefined : variable);
  const installation = findInstallation(bin);
  if (typeof installation !== 'string') return prepareServer(options, installation, host);
  if (engine === undefined && needed === undefined && bin === undefined) return embedded;
  throw new BundleError(`postgres needs the real server, but ${installation}: ${HOW_TO_INSTALL}`);
}

function prepareServer(
  options: PostgresSettings,
  installation: Installation,
  host: string,
): Choice {
  const { port, directory, schema, extensions = [], databases = [], settings = {} } = options;
  // The stand-in has the TCP socket, so it does the probing.
  const { tcp_keepalives_idle: idle = 0, ...others } = settings;
  if (!/^\d+s?$/.test(String(idle))) {
    throw new BundleError('options of postgres: settings.tcp_keepalives_idle: a number of seconds');
  }
  const given = { schema, extensions, databases, settings: others };
  const setup = hash([given, installation.version]);
  try {
    register(setup, host, () => new PostgresServer({ installation, ...given }));
  } catch (error) {
    throw error instanceof ServerError ? new BundleError(`postgres: ${error.message}`) : error;
  }
  turn.takeStep = takeStep;
  const engine = `Postgres ${installation.version}`;
  const keepAliveMs = 1000 * Number.parseInt(String(idle));
  const served: ServerSettings = { port, directory, setup, engine, keepAliveMs };
  return { program: 'postgres-server', settings: served };
}

/** Works out the programs of the project in the current folder, from what it already says. */
import { relative, resolve } from 'node:path';
import { findComposeFile, readCompose, readDotenv, readStartCommand } from '../compose/index.ts';
import { isFile, UsageError } from '../io/index.ts';
import { rememberSecrets, secretsAmong } from '../io/index.ts';
import { importPath, readManifest } from '../test-runner/index.ts';
import { impliedBy } from './implied.ts';

/** A program that runs the user's code and is no job. */
export interface App {
  readonly name: string;
  /** The ports on which it probably listens. */
  readonly ports: readonly number[];
  /** The path of its health check. */
  readonly health: string | null;
  readonly after: readonly string[];
}

export interface Project {
  /** What was read, and what is left out. */
  readonly summary: string;
  readonly apps: readonly App[];
  readonly standIns: readonly string[];
  /** Whether the clients reach the service on `localhost` and not by its name. */
  readonly isLocal: boolean;
  /** The options of `simulate` that say what runs, for a test at this path. */
  options(test: string): Readonly<Record<string, unknown>>;
}

interface Wanted {
  readonly compose?: string | undefined;
  readonly run?: string | undefined;
}

export function readProject({ compose, run }: Wanted): Project {
  const file = run === undefined ? (compose ?? findComposeFile('.')) : null;
  if (file === null) return fromCommand(run, null);
  const path = relative('.', resolve(file)).replaceAll('\\', '/');
  const { programs, summary } = readCompose(path);
  const all = Object.entries(programs);
  const apps = all
    .filter(([, { options, outline }]) => options === null && outline.ready !== 'exit')
    .map(([name, { ports, health, outline }]) => {
      const url = health === null ? null : new URL(health);
      const checked = url === null ? [] : [Number(url.port || 80)];
      const { after = [] } = outline;
      return {
        name,
        ports: [...ports, ...checked],
        health: url && url.pathname + url.search,
        after,
      };
    });
  const standIns = all.filter(([, { options }]) => options !== null).map(([name]) => name);
  // Many projects keep only their databases in Compose, and start the service by npm.
  if (apps.length === 0)
    return fromCommand(undefined, { path, summary, standIns, all: Object.keys(programs) });
  return {
    summary,
    apps,
    standIns,
    isLocal: false,
    options: (test) => ({ compose: importPath(test, path) }),
  };
}

interface Servers {
  readonly path: string;
  readonly summary: string;
  readonly standIns: readonly string[];
  /** The names of all programs of the Compose file. */
  readonly all: readonly string[];
}

function fromCommand(given: string | undefined, servers: Servers | null): Project {
  if (
    given === undefined &&
    readManifest('.').scripts?.['start'] === undefined &&
    !isFile('server.js')
  ) {
    const compose = servers === null ? 'no Compose file' : `no Node service in ${servers.path}`;
    throw new UsageError(
      (servers === null ? '' : `${servers.summary}\n`) +
        `There is ${compose}, and no "start" script in package.json. ` +
        "Run this in the folder of your service, or pass --run 'node server.js'.",
    );
  }
  const usual = isFile('package.json') ? 'npm start' : 'node server.js';
  const command = given?.replace(/^(?=\S+\.[cm]?[jt]s$)/, 'node ') ?? usual;
  const { line, notes: skipped } = readStartCommand(command, '.');
  const hasEnv = isFile('.env');
  const variables = readDotenv('.env');
  const implied = impliedBy(servers === null ? variables : {});
  const standIns = servers?.standIns ?? [...implied.standIns.keys()];
  const after = servers?.all ?? standIns;
  const name = after.includes('app') ? 'own-app' : 'app';
  rememberSecrets(secretsAmong(Object.entries(variables), [name, ...after]));
  const verb = standIns.length === 1 ? 'is' : 'are';
  const simulated = `; ${new Intl.ListFormat('en-GB').format(standIns)} ${verb} simulated`;
  const own = `${name} (${command}${hasEnv ? ', with .env' : ''})`;
  const example = ['.env.example', '.env.sample'].find((one) => !hasEnv && isFile(one));
  const notes = [...skipped, ...implied.notes, ...(example ? [`there is no .env: copy ${example} to it`] : [])];
  const first = servers
    ? `${servers.summary}\npackage.json: ${own}`
    : `package.json: ${own}${standIns.length > 0 ? simulated : ''}`;
  const ports = [Number(variables['PORT'] ?? variables['APP_PORT'])].filter(Boolean);
  return {
    summary: [first, ...notes].join('\n  '),
    apps: [{ name, ports, health: null, after }],
    standIns,
    isLocal: true,
    options(test) {
      const app = {
        run: line,
        cwd: importPath(test, '.'),
        hosts: ['localhost'],
        ...(Object.keys(implied.env).length > 0 && { env: implied.env }),
        ...(after.length > 0 && { after }),
      };
      const others = [...implied.standIns].map(
        ([run, hosts]) => [run, { run, ...(hosts.length > 0 && { hosts }) }] as const,
      );
      return {
        ...(servers && { compose: importPath(test, servers.path) }),
        programs: { [name]: app, ...Object.fromEntries(others) },
      };
    },
  };
}

/** Works out the programs of the project in the current folder, from what it already says. */
import { isAbsolute, relative, resolve } from 'node:path';
import { ComposeError, findComposeFile, readCompose } from '../../programs/compose/index.ts';
import { readDotenv, readStartCommand } from '../../programs/compose/index.ts';
import { isFile, isFolder, UsageError } from '../../support/io/index.ts';
import { rememberSecrets, secretsAmong } from '../../support/io/index.ts';
import { importPath, readManifest } from '../../support/test-runner/index.ts';
import { impliedBy } from './implied.ts';

/** A program that runs the user's code and is no job. */
export interface App {
  readonly name: string;
  /** The ports on which it probably listens. */
  readonly ports: readonly number[];
  /** The path of its health check. */
  readonly health: string | null;
  readonly after: readonly string[];
  /** Undefined for SIGTERM. */
  readonly stopSignal: string | undefined;
  readonly variables: Readonly<Record<string, string>>;
  /** The folder of its package.json. */
  readonly folder: string;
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

export interface Wanted {
  readonly compose?: string | undefined;
  readonly run?: string | undefined;
  readonly service?: string | undefined;
  readonly without?: readonly string[] | undefined;
  /** Each is `service=folder`. */
  readonly folder?: readonly string[] | undefined;
  /** Each is `service=file`. */
  readonly executable?: readonly string[] | undefined;
  /** The programs that get `runtime: 'node'`. */
  readonly onRealNode?: readonly string[];
}

/** Leaves out the services that cannot run, if no other needs them and one with a port remains. */
export function readProject(wanted: Wanted): Project {
  const { compose, run, service, without = [], folder = [], executable = [] } = wanted;
  const isForCompose = without.length + folder.length + executable.length > 0;
  const file = compose ?? (run === undefined || isForCompose ? findComposeFile('.') : null);
  if (file === null && isForCompose) {
    throw new UsageError(
      '--without, --folder and --executable need a Compose file: pass --compose',
    );
  }
  if (file === null) return fromCommand(run, null);
  const path = relative('.', resolve(file)).replaceAll('\\', '/');
  try {
    return fromCompose(path, wanted);
  } catch (error) {
    if (!(error instanceof ComposeError) || error.dispensable.has(service ?? '')) throw error;
    try {
      const rest = fromCompose(path, {
        ...wanted,
        without: [...without, ...error.dispensable.keys()],
      });
      const notes = [...error.dispensable].map(([name, why]) => `${name} cannot run: ${why}`);
      if (!rest.isLocal && rest.apps.some(({ ports }) => ports.length > 0)) {
        return { ...rest, summary: [rest.summary, ...notes].join('\n  ') };
      }
    } catch (again) {
      if (!(again instanceof ComposeError || again instanceof UsageError)) throw again;
    }
    throw error;
  }
}

type Changes = Record<string, { readonly run: string; readonly cwd?: string }>;

function changesOf({ run, service, folder = [] }: Wanted): Changes {
  const changes: Changes = {};
  for (const text of folder) {
    const [name = '', cwd = ''] = text.split(/=(.*)/s);
    if (name === '' || !isFolder(cwd)) {
      throw new UsageError(
        `--folder ${text}: expected a service and a folder that exists, as in api=./api`,
      );
    }
    changes[name] = { run: 'npm start', cwd };
  }
  if (run !== undefined && service !== undefined) {
    changes[service] = { ...changes[service], run: readStartCommand(withNode(run), '.').plain };
  }
  return changes;
}

function executablesOf({ executable = [] }: Wanted): (readonly [service: string, file: string])[] {
  return executable.map((text) => {
    const [name = '', file = ''] = text.split(/=(.*)/s);
    if (name !== '' && isFile(file)) return [name, file];
    throw new UsageError(
      `--executable ${text}: expected a service and a file that exists, as in api=./bin/api`,
    );
  });
}

const withNode = (command: string) => command.replace(/^(?=\S+\.[cm]?[jt]s$)/, 'node ');

function fromCompose(path: string, wanted: Wanted): Project {
  const { run, service, without = [] } = wanted;
  const named = executablesOf(wanted);
  const composeFor = (test: string) => {
    const executables = named.map(
      ([name, file]) => [name, isAbsolute(file) ? file : importPath(test, file)] as const,
    );
    const more = {
      ...(without.length > 0 && { without: [...without] }),
      ...(named.length > 0 && { executables: Object.fromEntries(executables) }),
    };
    const file = importPath(test, path);
    return Object.keys(more).length === 0 ? file : { file, ...more };
  };
  const changes = changesOf(wanted);
  const { programs, summary } = readCompose(composeFor('test'), '.', changes);
  const unknown = Object.keys(changes).find((name) => !Object.hasOwn(programs, name));
  if (unknown !== undefined) throw new UsageError(`${path} has no service "${unknown}" that runs`);
  const all = Object.entries(programs);
  const apps = all
    .filter(([, { options, outline }]) => options === null && outline.ready !== 'exit')
    .map(([name, { ports, health, outline, stopSignal, env, container }]) => {
      const url = health === null ? null : new URL(health);
      const checked = url === null ? [] : [Number(url.port || 80)];
      const { after = [] } = outline;
      return {
        name,
        ports: [...ports, ...checked],
        health: url && url.pathname + url.search,
        after,
        stopSignal,
        variables: env,
        folder: changes[name]?.cwd ?? container?.locate(container.cwd).find(isFolder) ?? '.',
      };
    });
  const standIns = all.filter(([, { options }]) => options !== null).map(([name]) => name);
  const hasMail = all.some(([, { outline }]) => outline.run === 'smtp');
  // Many projects keep only their databases in Compose, and start the service by npm.
  if (apps.length === 0)
    return fromCommand(run, {
      path,
      composeFor,
      summary,
      standIns,
      hasMail,
      all: Object.keys(programs),
    });
  if (run !== undefined && service === undefined) {
    if (apps.length === 1) return fromCompose(path, { ...wanted, service: apps[0]?.name });
    const names = apps.map(({ name }) => name).join(', ');
    throw new UsageError(
      `--run replaces the command of one service: pass --service with one of ${names}`,
    );
  }
  return {
    summary,
    apps,
    standIns,
    isLocal: false,
    options(test) {
      const changed = Object.entries(changes).map(
        ([name, one]) =>
          [name, { ...one, ...(one.cwd && { cwd: importPath(test, one.cwd) }) }] as const,
      );
      return {
        compose: composeFor(test),
        ...(changed.length > 0 && { programs: Object.fromEntries(changed) }),
      };
    },
  };
}

interface Servers {
  composeFor(test: string): unknown;
  readonly path: string;
  readonly summary: string;
  readonly standIns: readonly string[];
  /** The names of all programs of the Compose file. */
  readonly all: readonly string[];
  readonly hasMail: boolean;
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
  const command = withNode(given ?? usual);
  const { line, notes: skipped, stopSignal, restarts } = readStartCommand(command, '.');
  const hasEnv = isFile('.env');
  const variables = readDotenv('.env');
  const packages = Object.keys(readManifest('.').dependencies ?? {});
  // A Compose file has the databases, but mail often goes to a provider.
  const mail = Object.entries(variables).filter(([name]) =>
    /^(?:SMTP|E?MAIL(?:ER)?)_(?:HOST|PORT|URL)$/.test(name),
  );
  const implied =
    servers === null
      ? impliedBy(variables, packages)
      : impliedBy(servers.hasMail ? {} : Object.fromEntries(mail));
  const standIns = [...(servers?.standIns ?? []), ...implied.standIns.keys()];
  const after = [...(servers?.all ?? []), ...implied.standIns.keys()];
  const name = after.includes('app') ? 'own-app' : 'app';
  rememberSecrets(secretsAmong(Object.entries(variables), [name, ...after]));
  const verb = standIns.length === 1 ? 'is' : 'are';
  const simulated = `; ${new Intl.ListFormat('en-GB').format(standIns)} ${verb} simulated`;
  const own = `${name} (${command}${hasEnv ? ', with .env' : ''})`;
  const example = ['.env.example', '.env.sample'].find((one) => !hasEnv && isFile(one));
  const notes = [
    ...skipped,
    ...implied.notes,
    ...(example ? [`there is no .env: copy ${example} to it`] : []),
  ];
  const added = implied.standIns.size > 0 ? '; smtp is simulated' : '';
  const first = servers
    ? `${servers.summary}\npackage.json: ${own}${added}`
    : `package.json: ${own}${standIns.length > 0 ? simulated : ''}`;
  const ports = [Number(variables['PORT'] ?? variables['APP_PORT'])].filter(Boolean);
  return {
    summary: [first, ...notes].join('\n  '),
    apps: [{ name, ports, health: null, after, stopSignal, variables, folder: '.' }],
    standIns,
    isLocal: true,
    options(test) {
      const app = {
        run: line,
        cwd: importPath(test, '.'),
        hosts: ['localhost'],
        ...(restarts && { restart: '1s' }),
        ...(Object.keys(implied.env).length > 0 && { env: implied.env }),
        ...(after.length > 0 && { after }),
      };
      const others = [...implied.standIns].map(
        ([run, hosts]) => [run, { run, ...(hosts.length > 0 && { hosts }) }] as const,
      );
      return {
        ...(servers && { compose: servers.composeFor(test) }),
        programs: { [name]: app, ...Object.fromEntries(others) },
      };
    },
  };
}

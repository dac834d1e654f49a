/** Finds the executable of a real server, and works out how each of its machines starts. */
import { realpathSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { z } from 'zod';
import {
  installedCommand,
  isWithin,
  projectOf,
  linuxExecutable,
  outputOf,
  realCommand,
  requirePlatform,
} from '../../linux/index.ts';
import { BundleError, type Executable, type Hosts } from '../../machine/index.ts';
import {
  hostNames,
  isFilePath,
  isWrittenServer,
  type ProgramConfig,
  type ProgramsConfig,
  supervisorOf,
} from '../../../scenario/index.ts';
import { isFolder } from '../../../support/io/index.ts';
import { optionsMessage, servers } from '../../stand-ins/host.ts';
import type { Launch, Server, ServerNode } from '../../stand-ins/index.ts';
import type { Role } from '../phases/state.ts';
import type { NodeSpec } from '../protocol.ts';
import type { RunningServer } from './running.ts';
import { writtenServer } from './written.ts';

/** Returns the exports of a user's module, or why it cannot be loaded. */
export type LoadModule = (
  name: string,
  path: string,
) => Promise<Readonly<Record<string, unknown>> | string>;

interface Place {
  readonly folder: string;
  readonly programs: ProgramsConfig;
  readonly hosts: Hosts;
  readonly load: LoadModule | undefined;
}

const RESTART_US = 1_000_000;
const NOT_TESTED = { isStandIn: true } as const;

const method = z.custom((value) => typeof value === 'function', { error: 'expected a function' });
const bytes = z.union([z.string(), z.custom(ArrayBuffer.isView)]);

const serverShape = z.strictObject({
  executables: z.array(z.string().min(1)).min(1),
  install: z.string(),
  tested: z.array(z.string()).optional(),
  options: z.object({ parse: method }).optional(),
  start: method,
  view: method.optional(),
  hidesPeers: z.boolean().optional(),
  expectedExit: z.object({ test: method }).optional(),
  logLine: method.optional(),
});

const launchShape = z.strictObject({
  args: z.array(z.string()).optional(),
  env: z.record(z.string(), z.string()).optional(),
  // A new folder anywhere else would hide the host's folder of that name.
  files: z
    .record(z.string(), bytes)
    .refine((all) => Object.keys(all).every((path) => /^\/(?:data|run|tmp)\//.test(path)), {
      error: 'expected paths below /data, /run or /tmp',
    })
    .optional(),
  init: z.array(z.tuple([z.string().min(1)], z.string())).optional(),
  form: z.array(z.array(z.string())).optional(),
  warmUpMs: z.number().min(0).optional(),
  after: z.array(z.string()).optional(),
  ready: z.array(
    z.strictObject({
      port: z.int().min(1).max(65_535),
      send: bytes.optional(),
      expect: z.union([method, z.object({ test: method })]).optional(),
    }),
  ),
});

/** One spec for each of `count`. Throws a `BundleError` with the cause and the remedy. */
export async function serverSpecs(
  program: string,
  config: ProgramConfig,
  place: Place,
): Promise<NodeSpec[]> {
  const { folder } = place;
  const definition = await definitionOf(config, place);
  // On another platform it would not help to install the server.
  requirePlatform(`the real server ${program}`);
  const builds: NodeSpec[][] = [];
  for (const bin of config.next) {
    if (!installedCommand(bin, folder))
      throw new BundleError(`${program}: next names ${bin}, which is not an executable`);
  }
  for (const bin of [config.options['bin'], ...config.next])
    builds.push(await specsOfBuild({ program, config, definition, bin }, place));
  return (builds[0] as NodeSpec[]).map((first, i) => {
    const all = builds.map((specs) => specs[i] as NodeSpec);
    const role = first.role as Role & { readonly server: RunningServer };
    const title = all.map((one) => one.role?.server?.title).join(' and then ');
    const versions = all.flatMap((one) => one.versions);
    return { ...first, versions, role: { ...role, server: { ...role.server, title } } };
  });
}

async function definitionOf(config: ProgramConfig, place: Place): Promise<Server<unknown>> {
  const { run, server, start = {} } = config;
  if (server) return loaded(run, place.folder, place.load);
  if (isWrittenServer(config)) return writtenServer(run, start);
  const readyMade = servers[run];
  if (readyMade === undefined) throw new BundleError(`there is no server "${run}"`);
  const schema = readyMade.options;
  if (schema instanceof z.ZodType && !schema.safeParse(config.options).success)
    throw new BundleError(optionsMessage(run, schema, config.options));
  return readyMade;
}

/** Undefined for the server of a module, which runs in the folder of its executable. */
function workingFolderOf(config: ProgramConfig, folder: string): string | undefined {
  if (!isWrittenServer(config)) return undefined;
  const { run, start, cwd = start ? '.' : dirname(run) } = config;
  const path = resolve(folder, cwd);
  return realpathSync(isFolder(path) ? path : folder);
}

interface Build {
  readonly program: string;
  readonly config: ProgramConfig;
  readonly definition: Server<unknown>;
  readonly bin: unknown;
}

async function specsOfBuild(
  { program, config, definition, bin }: Build,
  { folder, programs, hosts }: Place,
): Promise<NodeSpec[]> {
  const { run, start, under_test: underTest = start !== undefined } = config;
  const parse = () => definition.options?.parse(config.options) ?? config.options;
  const options = attempt(`options of ${run}`, parse);
  const found = executableOf(program, definition, bin, folder);
  const cwd = workingFolderOf(config, folder);
  const executable = cwd === undefined ? found : realCommand(found, cwd);
  const hasProbes = !isWrittenServer(config) || start?.ready !== undefined;
  // An installed server stays at its own path.
  const project = projectOf(folder);
  const isInProject = project !== undefined && isWithin(executable, project);
  const home = cwd === undefined ? { project: isInProject ? project : undefined } : { cwd };
  const place = { ...home, isServer: true };
  // The dynamic linker may need the variables.
  const main = await linuxExecutable(
    executable,
    executable,
    { ...start?.env, ...config.env },
    place,
  );
  const version = definition.tested ? await outputOf(executable, ['--version'], config.env) : '';
  const title = titleOf(executable, version, definition.tested);
  const ids = hostNames({ [program]: config });
  const addressOf = (host: string) => hosts.address(host.toLowerCase()) ?? host;
  const specs: NodeSpec[] = [];
  const launches = ids.map((host) => {
    const node: ServerNode<unknown> = { host, hosts: ids, addressOf, options, executable, version };
    const launch: Launch = attempt(`start() of ${run}`, () => {
      const made = definition.start(node);
      launchShape.parse(made);
      return made;
    });
    return { host, node, launch };
  });
  const turns = Math.max(...launches.map(({ launch }) => launch.form?.length ?? 0));
  for (const { host, node, launch } of launches) {
    const form = Array.from({ length: turns }, (_, turn) => {
      const [command, ...args] = launch.form?.[turn] ?? [];
      return command === undefined
        ? []
        : [pathOf(program, 'form', command, cwd ?? folder), ...args];
    });
    const env = { ...launch.env, ...config.env };
    const before = [];
    for (const [command = '', ...args] of launch.init ?? []) {
      const path = pathOf(program, 'init', command, cwd ?? folder);
      const step = asService(await linuxExecutable(path, path, env, place), path, { env, args });
      before.push({ ...step, ...NOT_TESTED, onFailure: undefined });
    }
    const args = [...(launch.args ?? []), ...config.args];
    const awaited = Object.entries(programs)
      .filter(([name, one]) => hostNames({ [name]: one }).some((id) => launch.after?.includes(id)))
      .flatMap(([name]) => (name === program ? [] : name));
    const server = {
      title,
      definition,
      node,
      probes: hasProbes ? launch.ready : [],
      isReadyAsProgram: !hasProbes,
      ...(turns > 0 && { form }),
      warmUpMs: launch.warmUpMs ?? 0,
      isUnderTest: underTest !== false,
    };
    specs.push({
      id: host,
      program,
      versions: [
        {
          ...asService(main, executable, { env, args }),
          ...(underTest === false && NOT_TESTED),
          before,
        },
      ],
      restartMs: (supervisorOf(config).after ?? RESTART_US) / 1000,
      env,
      args,
      hosts,
      layout: Object.entries(launch.files ?? {}).map(([path, content]) =>
        path.endsWith('/') ? { path } : { path, bytes: Buffer.from(content) },
      ),
      role: {
        ready: hasProbes ? 'listens' : (config.ready ?? 'listens'),
        after: [...(config.after ?? []), ...awaited],
        server,
      },
    });
  }
  return specs;
}

const asService = (
  executable: Executable,
  path: string,
  given: NonNullable<Executable['given']>,
): Executable => ({
  ...executable,
  given,
  // The cache holds what the other programs do beside it, which its libraries hardly affect.
  inputs: { name: JSON.stringify([path, given]), readAt: Date.now(), files: () => [path] },
  // Few servers print reports. Those that do are checked all the same.
  isClient: false,
  mayBeRaft: false,
});

async function loaded(run: string, folder: string, load: LoadModule | undefined) {
  if (!isFilePath(run) || load === undefined)
    throw new BundleError(
      `with \`server\`, \`run\` names a module such as ./server.ts, not ${run}`,
    );
  const module = await load(run, resolve(folder, run));
  if (typeof module === 'string') throw new BundleError(module);
  const exported = module['server'] ?? module['default'];
  attempt(`the export "server" of ${run}`, () => serverShape.parse(exported));
  return exported as Server<unknown>;
}

/** Calls code of the server's module, whose errors are the user's to fix. */
function attempt<Result>(what: string, call: () => Result): Result {
  try {
    return call();
  } catch (error) {
    const { issues, message = String(error) } = Object(error) as Partial<z.ZodError>;
    const problems = issues?.map(({ path, message: why }) => [...path, why].join(': '));
    throw new BundleError(`${what}: ${problems?.join('; ') ?? message}`);
  }
}

function executableOf(program: string, server: Server<unknown>, bin: unknown, folder: string) {
  const names = typeof bin === 'string' ? [bin] : server.executables;
  const [found] = names.flatMap((name) => installedCommand(name, folder) ?? []);
  if (found !== undefined) return found;
  const remedy =
    typeof bin === 'string'
      ? 'correct the option bin'
      : `${server.install}, or name the executable in the option bin`;
  throw new BundleError(
    `${program} needs ${names.join(' or ')}, which is not installed: ${remedy}`,
  );
}

function pathOf(program: string, key: 'init' | 'form', command: string, folder: string): string {
  const path = installedCommand(command, folder);
  if (path !== undefined) return realCommand(path, folder);
  throw new BundleError(
    `programs.${program}: ${key} needs "${command}", which is not an executable here or on the ` +
      'PATH: install it, or correct the first word of that command',
  );
}

/** `etcd 3.4.23`, or `etcd 3.7.0 (tested only with 3.4)` */
function titleOf(path: string, version: string, tested: readonly string[] | undefined): string {
  const name = path.slice(path.lastIndexOf('/') + 1);
  if (tested === undefined) return name;
  const [number = 'of an unknown version'] = /\d+(?:\.\d+)+/.exec(version.replace(path, '')) ?? [];
  const isTested = tested.some((one) => `${number}.`.startsWith(`${one}.`));
  return `${name} ${number}${isTested ? '' : ` (tested only with ${tested.join(', ')})`}`;
}

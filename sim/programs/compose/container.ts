/** The container of one service: its image, environment, command and files. */
import { constants } from 'node:os';
import { join, posix, relative, resolve } from 'node:path';
import { isFolder, rememberSecretFile } from '../../support/io/index.ts';
import { splitWords } from './command/words.ts';
import { missingEnvFile, readEnvFile } from './file/env-file.ts';
import type { Project } from './file/project.ts';
import type { Service } from './file/service.ts';
import { own, readText, shown, type Env, type Findings } from './findings.ts';
import { readDockerfile, stageOf, type Copied, type Stage } from './image/dockerfile.ts';
import type { Written } from './image/dockerfile.ts';
import { locator, type Locate } from './image/files.ts';

/** A path that a container has from its start: an empty folder, or `source` of this machine. */
export interface Mount {
  readonly path: string;
  readonly source?: string | undefined;
}

export interface Container {
  /** The image that it runs, or that its Dockerfile starts from. */
  readonly image: string;
  /** Whether a service of the project builds it. */
  readonly isBuilt: boolean;
  readonly stopSignal: string | undefined;
  readonly env: Env;
  /** The working directory, as a path of the container. */
  readonly cwd: string;
  /** Its entry point followed by its command. */
  readonly command: { readonly value: readonly string[]; readonly place: string };
  readonly copies: readonly Copied[];
  readonly locate: Locate;
  /** Its working directory, volumes, configs and secrets. */
  readonly mounts: readonly Mount[];
  readonly exposed: readonly number[];
  /** The health check as one line; empty if it has none. */
  readonly healthcheck: string;
}

export interface Context extends Project {
  readonly folder: string;
  readonly found: Findings;
}

export const placeOf = ({ places }: Service, key = ''): string => places[key] ?? places[''] ?? '';

export function containerOf(service: Service, context: Context): Container {
  // Several services often run the image that one of them builds.
  const builder = [service, ...context.services.values()].find(
    (one) => one.build && (one === service || (one.image && one.image === service.image)),
  );
  const stage = (builder && builtBy(builder, context)) ?? stageOf(service.image ?? '');
  const cwd = posix.resolve(stage.workdir, service.working_dir ?? '');
  const source = builder && (builder.build?.context ?? context.folder);
  const mounted = mountsOf(service, context);
  const copies = [...stage.copies, ...mounted];
  const locate = locator(copies, source === undefined ? null : { source, target: stage.workdir });
  const volumes = (service.volumes ?? []).filter((one) => one.source === null);
  const folders = [...stage.folders, ...volumes.map(({ target }) => posix.resolve('/', target))];
  const bound = mounted.map((one) => ({ path: one.target, source: one.source }));
  // Programs see nothing else of this machine, such as /etc/localtime or Docker's socket.
  const isOfProject = (one: Mount) =>
    [context.folder, source ?? context.folder].some(
      (root) => !relative(root, one.source ?? root).startsWith('..'),
    );
  const { test, disable } = service.healthcheck ?? {};
  return {
    image: stage.base,
    isBuilt: builder !== undefined,
    stopSignal: signalOf(service, stage, context.found),
    env: { ...stage.env, ...envOf(service, context) },
    cwd,
    command: commandOf(service, stage, context.found),
    copies,
    locate,
    mounts: [
      { path: cwd, source: locate(cwd).find(isFolder) },
      ...[...bound, ...secretsOf(service, context)].filter(isOfProject),
      ...folders.map((path) => ({ path })),
    ],
    exposed: stage.exposed,
    healthcheck: disable === true ? '' : [test ?? stage.healthcheck?.value ?? ''].flat().join(' '),
  };
}

/** Docker takes `SIGINT`, `INT` and `2`. */
function signalOf(service: Service, stage: Stage, found: Findings): string | undefined {
  const written = (service.stop_signal || stage.stopSignal)?.toUpperCase();
  if (written === undefined) return undefined;
  const [name] =
    Object.entries(constants.signals).find(([one, number]) =>
      [one, one.slice(3), String(number)].includes(written),
    ) ?? [];
  if (name === undefined) found.notes.add(`the stop signal ${written} is not applied`);
  return name;
}

function builtBy(service: Service, { folder, found }: Context): Stage | undefined {
  const { context = folder, dockerfile = 'Dockerfile', target, ...build } = service.build ?? {};
  const place = placeOf(service, 'build');
  // A context that is a URL has been resolved like a path.
  if (/[\\/](?:https?:|git@)/.test(context)) return stageOf('a remote build context');
  const path = resolve(context, dockerfile);
  const text = build.dockerfile_inline ?? readText(path) ?? readText(join(context, 'dockerfile'));
  const file = build.dockerfile_inline === undefined ? shown(path) : `${place}: dockerfile_inline`;
  const stage =
    text === null
      ? `there is no ${isFolder(context) ? `file ${file}` : `folder ${shown(context)}`}`
      : readDockerfile(
          text,
          { file, context, target, args: valuesOf(build.args, service.scope) },
          found,
        );
  if (typeof stage !== 'string') return stage;
  found.problem(place, stage);
  return undefined;
}

/** A variable without a value takes that of the project, or stays unset. */
function valuesOf(variables: Service['environment'] = {}, env: Env): Env {
  const entries = Object.entries(variables).map(([name, value]) => [name, value ?? own(env, name)]);
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined)) as Env;
}

function envOf(service: Service, { found }: Context): Env {
  const written = valuesOf(service.environment, service.scope);
  let fromFiles: Env = {};
  for (const { path, required, format } of service.env_file ?? []) {
    const how = { isRaw: format === 'raw', earlier: fromFiles };
    const read = readEnvFile(path, { ...written, ...service.scope }, found, how);
    if (read !== null) fromFiles = { ...fromFiles, ...read };
    else if (required) found.problem(placeOf(service, 'env_file'), missingEnvFile(path));
  }
  return { ...fromFiles, ...written };
}

function mountsOf(service: Service, { files, found }: Context): Copied[] {
  const bound = (service.volumes ?? []).flatMap(({ source, target }) =>
    source === null ? [] : [{ source, target: posix.resolve('/', target) }],
  );
  const configs = (service.configs ?? []).flatMap(({ source = '', target = source }) => {
    const file = files.get(`configs.${source}`);
    if (file === undefined)
      found.notes.add(`the config ${source} is not applied, since it has no file`);
    return file === undefined ? [] : [{ source: file, target: posix.resolve('/', target) }];
  });
  return [...bound, ...configs];
}

function secretsOf(service: Service, { files, found }: Context): Mount[] {
  return (service.secrets ?? []).flatMap(({ source = '', target = source }) => {
    const file = files.get(`secrets.${source}`);
    const text = file === undefined ? null : readText(file);
    if (file === undefined || text === null) {
      found.notes.add(`the secret ${source} is not applied, since it has no file`);
      return [];
    }
    rememberSecretFile(file);
    found.variables.push(['SECRET', text.replaceAll('\r', '').trim()]);
    return [{ path: posix.resolve('/run/secrets', target), source: file }];
  });
}

function commandOf(service: Service, stage: Stage, found: Findings): Container['command'] {
  const inService = (key: 'command' | 'entrypoint') => {
    const [value, place] = [service[key], placeOf(service, key)];
    if (value === undefined) return undefined;
    const words = typeof value === 'string' ? splitWords(value) : value;
    if (words === null) found.problem(place, `a quote in ${key} is not closed`);
    return { value: words ?? [], place };
  };
  const inImage = (written: Written | undefined) =>
    written && {
      place: written.place,
      value: typeof written.value === 'string' ? ['sh', '-c', written.value] : written.value,
    };
  const ownEntry = inService('entrypoint');
  const entry = ownEntry ?? inImage(stage.entrypoint);
  // An entry point of the service clears the command of the image.
  const command = inService('command') ?? (ownEntry ? undefined : inImage(stage.command));
  const value = [...(entry?.value ?? []), ...(command?.value ?? [])];
  // The images of Node put `node` in front of a file or a flag.
  const isBare = entry === undefined && /^-|\.[cm]?js$/.test(value[0] ?? '');
  return {
    value: isBare && stage.base.includes('node') ? ['node', ...value] : value,
    place: (command ?? entry)?.place ?? placeOf(service),
  };
}

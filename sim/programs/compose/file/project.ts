/** The services of a Compose project, with its override files, `extends` and `include` merged. */
import { basename, delimiter, dirname, join, resolve } from 'node:path';
import { z } from 'zod';
import { isMapping } from '../../../engine/index.ts';
import { isFile } from '../../../support/io/index.ts';
import { hint, nearest } from '../../../scenario/index.ts';
import { Findings, own, readText, shown, type Env } from '../findings.ts';
import { missingEnvFile, readDotenv, readEnvFile } from './env-file.ts';
import { IGNORED, merged, NOT_APPLIED, serviceSchema, type Service } from './service.ts';
import { parseYaml, type Path, type YamlFile } from './yaml.ts';

/** In the order in which Compose prefers them. */
const NAMES = ['compose.yaml', 'compose.yml', 'docker-compose.yml', 'docker-compose.yaml'];

/** The path of the Compose file in a folder; null if it has none. */
export function findComposeFile(folder: string): string | null {
  const listed = readDotenv(join(folder, '.env'))['COMPOSE_FILE']?.split(delimiter, 1) ?? [];
  const beside = listed.filter((name) => dirname(name) === '.');
  return [...NAMES, ...beside].map((name) => join(folder, name)).find(isFile) ?? null;
}

const OVERRIDES = ['compose', 'docker-compose'].flatMap((stem) =>
  ['yml', 'yaml'].map((ending) => `${stem}.override.${ending}`),
);

/** What Compose reads in the folder of a file with a standard name. `env`: its `.env`. */
export function filesWith(file: string, env: Env): string[] {
  const folder = dirname(file);
  const listed = own(env, 'COMPOSE_FILE')
    ?.split(own(env, 'COMPOSE_PATH_SEPARATOR') || delimiter)
    .filter(Boolean)
    .map((one) => resolve(folder, one));
  const isStandard = NAMES.includes(basename(file));
  if (listed?.[0] !== undefined && (isStandard || listed[0] === file)) return listed;
  const overrides = isStandard ? OVERRIDES.map((name) => join(folder, name)) : [];
  return [file, ...overrides.filter(isFile).slice(0, 1)];
}

/** The value of `COMPOSE_PROJECT_NAME`. */
export function projectName(files: readonly string[], env: Env): string {
  const written = files
    .flatMap((file) => parseYaml(readText(file) ?? '', file, env, new Findings()))
    .map(({ data }) => (isMapping(data) ? data['name'] : undefined))
    .findLast((name): name is string => typeof name === 'string' && name !== '');
  const name = own(env, 'COMPOSE_PROJECT_NAME') || (written ?? basename(dirname(files[0] ?? '')));
  return name
    .toLowerCase()
    .replaceAll(/[^\w-]/g, '')
    .replace(/^[_-]+/, '');
}

export interface Project {
  readonly services: Map<string, Service>;
  /** The files of the top-level `configs` and `secrets`, by names such as `configs.nginx`. */
  readonly files: Map<string, string>;
}

interface Reading extends Project {
  readonly env: Env;
  readonly found: Findings;
  /** The files that include this one. */
  readonly above: readonly string[];
}

export function readProject(files: readonly string[], env: Env, found: Findings): Project {
  const reading: Reading = { services: new Map(), files: new Map(), env, found, above: [] };
  for (const file of files) addFile(file, dirname(files[0] as string), 'compose', reading);
  return reading;
}

function open(file: string, place: string, { env, found }: Reading): YamlFile[] {
  const text = readText(file);
  if (text !== null) return parseYaml(text, file, env, found);
  const other = findComposeFile(dirname(file));
  const advice = other === null ? '' : `; did you mean ${basename(other)}?`;
  found.problem(place, `there is no file ${shown(file)}${advice}`);
  return [];
}

const paths = z.union([z.string().transform((one) => [one]), z.array(z.string())]);
const sources = z.record(z.string(), z.object({ file: z.string().optional() }).nullable());
const inclusion = z.union([
  paths.transform((path) => ({ path, env_file: undefined, project_directory: undefined })),
  z.object({ path: paths, env_file: paths.optional(), project_directory: z.string().optional() }),
]);
const topLevel = z.object(
  {
    services: z.record(z.string(), z.unknown(), { error: 'expected a mapping' }).nullish(),
    include: z.array(inclusion).nullish(),
    configs: sources.nullish(),
    secrets: sources.nullish(),
  },
  { error: 'expected a mapping with `services`' },
);

function check<T>(schema: z.ZodType<T>, value: unknown, yaml: YamlFile, at: Path, found: Findings) {
  const { data, error } = schema.safeParse(value);
  for (const { path, message } of error?.issues ?? []) {
    const whole = [...at, ...path];
    found.problem(yaml.placeOf(whole), [whole.join('.'), message].filter(Boolean).join(': '));
  }
  return data;
}

/** Relative paths in `file` start at `folder`. */
function addFile(file: string, folder: string, place: string, reading: Reading): void {
  if (reading.above.includes(file))
    return reading.found.problem(place, `${shown(file)} includes itself`);
  const inner = { ...reading, above: [...reading.above, file] };
  for (const yaml of open(file, place, reading)) addDocument(yaml, folder, inner);
}

function addDocument(yaml: YamlFile, folder: string, reading: Reading): void {
  const { services, found } = reading;
  const top = check(topLevel, yaml.data ?? {}, yaml, [], found);
  if (!top) return;
  for (const [index, { path, env_file: named, project_directory: base }] of (
    top.include ?? []
  ).entries()) {
    const home = resolve(folder, base ?? dirname(path[0] ?? ''));
    const at = yaml.placeOf(['include', index]);
    let env: Env = {};
    for (const file of named?.map((one) => resolve(folder, one)) ?? [join(home, '.env')]) {
      const read = readEnvFile(file, reading.env, found, { earlier: env });
      if (read === null && named !== undefined) found.problem(at, missingEnvFile(file));
      env = { ...env, ...read };
    }
    const inner = { ...reading, env: { ...env, ...reading.env } };
    for (const one of path) addFile(resolve(folder, one), home, at, inner);
  }
  for (const key of ['configs', 'secrets'] as const) {
    for (const [name, one] of Object.entries(top[key] ?? {})) {
      if (one?.file !== undefined) reading.files.set(`${key}.${name}`, resolve(folder, one.file));
    }
  }
  for (const name of Object.keys(top.services ?? {})) {
    const tag = yaml.tagOf(['services', name]);
    if (tag === '!reset' || tag === '!override') services.delete(name);
    if (tag === '!reset') continue;
    const service = serviceIn(yaml, name, folder, reading, []);
    services.set(name, over(services.get(name), service, yaml, name));
  }
}

/** A value without the keys that have one of these tags in the file, at any depth. */
function untagged(value: unknown, yaml: YamlFile, at: Path, tags: readonly string[]): unknown {
  if (!isMapping(value)) return value;
  const kept = Object.entries(value).filter(
    ([key]) => !tags.includes(yaml.tagOf([...at, key]) ?? ''),
  );
  return Object.fromEntries(
    kept.map(([key, one]) => [key, untagged(one, yaml, [...at, key], tags)]),
  );
}

function over(base: Service | undefined, service: Service, yaml: YamlFile, name: string): Service {
  const kept = untagged(base ?? {}, yaml, ['services', name], ['!reset', '!override']);
  // Compose looks a reset variable up by its key, which a list does not have.
  const { hasListedVariables, environment } = base ?? {};
  const listed = hasListedVariables && (kept as Service).environment && { environment };
  return merged({ ...(kept as Service), ...listed }, service);
}

const servicesOf = ({ data }: YamlFile): Record<string, unknown> =>
  isMapping(data) && isMapping(data['services']) ? data['services'] : {};

/** `seen` has the places of the services that extend this one. */
function serviceIn(
  yaml: YamlFile,
  name: string,
  folder: string,
  reading: Reading,
  seen: readonly string[],
): Service {
  const { found } = reading;
  const at = ['services', name];
  const schema = serviceSchema(folder);
  const known = [...Object.keys(schema.shape), ...IGNORED, ...NOT_APPLIED];
  const written = untagged(own(servicesOf(yaml), name) ?? {}, yaml, at, ['!reset']);
  const places: Record<string, string> = { '': yaml.placeOf(at) };
  const keys: Record<string, unknown> = {};
  if (!isMapping(written)) check(schema, written, yaml, at, found);
  for (const [key, value] of Object.entries(isMapping(written) ? written : {})) {
    const place = yaml.placeOf([...at, key]);
    if (!known.includes(key) && !key.startsWith('x-')) {
      // Compose has too many keys to list them, so only a typo gets a hint.
      const suggestion = nearest(key, known) === null ? '' : hint(key, known);
      found.problem(place, `${name} has the unknown key "${key}"${suggestion}`);
    }
    if (value === null) continue;
    // Key by key, so that one mistake does not hide what the other keys lead to.
    Object.assign(keys, check(schema, { [key]: value }, yaml, at, found));
    places[key] = place;
  }
  const { extends: parent, ...service } = {
    ...keys,
    places,
    scope: reading.env,
    ...(isMapping(written) &&
      Array.isArray(written['environment']) && { hasListedVariables: true }),
  } as Service;
  if (parent === undefined) return service;
  const place = places['extends'] as string;
  const other = parent.file === undefined ? yaml : open(parent.file, place, reading)[0];
  if (other === undefined) return service;
  const names = Object.keys(servicesOf(other));
  if (!names.includes(parent.service)) {
    found.problem(place, `there is no service "${parent.service}"${hint(parent.service, names)}`);
  } else if (seen.includes(`${place} ${name}`)) found.problem(place, `${name} extends itself`);
  else {
    const home = parent.file === undefined ? folder : dirname(parent.file);
    const base = serviceIn(other, parent.service, home, reading, [...seen, `${place} ${name}`]);
    return over(base, service, yaml, name);
  }
  return service;
}

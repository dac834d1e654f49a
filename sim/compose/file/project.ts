/** The services of a Compose project, with its override files, `extends` and `include` merged. */
import { basename, dirname, join, resolve } from 'node:path';
import { z } from 'zod';
import { isFile } from '../../io/index.ts';
import { hint } from '../../scenario/index.ts';
import { own, readText, shown, type Env, type Findings } from '../findings.ts';
import { readEnvFile } from './env-file.ts';
import { IGNORED, isMapping, merged, NOT_APPLIED, serviceSchema, type Service } from './service.ts';
import { parseYaml, type Path, type YamlFile } from './yaml.ts';

/** In the order in which Compose prefers them. */
const NAMES = ['compose.yaml', 'compose.yml', 'docker-compose.yml', 'docker-compose.yaml'];

/** The path of the Compose file in a folder; null if it has none. */
export function findComposeFile(folder: string): string | null {
  return NAMES.map((name) => join(folder, name)).find(isFile) ?? null;
}

/** A file with a standard name, and the override file that Compose reads with it. */
export function withOverride(file: string): string[] {
  if (!NAMES.includes(basename(file))) return [file];
  const names = ['yml', 'yaml'].map((ending) => file.replace(/ya?ml$/, `override.${ending}`));
  return [file, ...names.filter(isFile).slice(0, 1)];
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

function open(file: string, place: string, { env, found }: Reading): YamlFile | null {
  const text = readText(file);
  if (text !== null) return parseYaml(text, file, env, found);
  const other = findComposeFile(dirname(file));
  const advice = other === null ? '' : `; did you mean ${basename(other)}?`;
  found.problem(place, `there is no file ${shown(file)}${advice}`);
  return null;
}

const paths = z.union([z.string().transform((one) => [one]), z.array(z.string())]);
const sources = z.record(z.string(), z.object({ file: z.string().optional() }).nullable());
const topLevel = z.object(
  {
    services: z.record(z.string(), z.unknown(), { error: 'expected a mapping' }).nullish(),
    include: z
      .array(z.union([paths, z.object({ path: paths }).transform((o) => o.path)]))
      .nullish(),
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
  const { services, found, above } = reading;
  if (above.includes(file)) return found.problem(place, `${shown(file)} includes itself`);
  const yaml = open(file, place, reading);
  const top = yaml && check(topLevel, yaml.data ?? {}, yaml, [], found);
  if (!yaml || !top) return;
  for (const [index, included] of (top.include ?? []).entries()) {
    const home = dirname(resolve(folder, included[0] ?? ''));
    const env = { ...readEnvFile(join(home, '.env'), reading.env, found), ...reading.env };
    const inner = { ...reading, env, above: [...above, file] };
    const at = yaml.placeOf(['include', index]);
    for (const one of included) addFile(resolve(folder, one), home, at, inner);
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

function over(base: Service | undefined, service: Service, yaml: YamlFile, name: string): Service {
  const kept = Object.entries(base ?? {}).filter(
    ([key]) => !/^!(?:reset|override)$/.test(yaml.tagOf(['services', name, key]) ?? ''),
  );
  return merged(Object.fromEntries(kept) as unknown as Service, service);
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
  const written = own(servicesOf(yaml), name) ?? {};
  const places: Record<string, string> = { '': yaml.placeOf(at) };
  const keys: Record<string, unknown> = {};
  if (!isMapping(written)) check(schema, written, yaml, at, found);
  for (const [key, value] of Object.entries(isMapping(written) ? written : {})) {
    const place = yaml.placeOf([...at, key]);
    if (!known.includes(key) && !key.startsWith('x-')) {
      const near = hint(key, known);
      found.problem(place, `${name} has the unknown key "${key}"${near[0] === ';' ? near : ''}`);
    }
    if (value === null || yaml.tagOf([...at, key]) === '!reset') continue;
    // Key by key, so that one mistake does not hide what the other keys lead to.
    Object.assign(keys, check(schema, { [key]: value }, yaml, at, found));
    places[key] = place;
  }
  const { extends: parent, ...service } = { ...keys, places } as Service;
  if (parent === undefined) return service;
  const place = places['extends'] as string;
  const other = parent.file === undefined ? yaml : open(parent.file, place, reading);
  if (other === null) return service;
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

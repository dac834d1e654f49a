/** The keys of a Compose service that matter to a simulation, each brought into one form. */
import { resolve } from 'node:path';
import { z } from 'zod';
import { isMapping } from '../../../engine/index.ts';

const text = z.string({ error: 'expected a text' });
const list = <T extends z.ZodType>(item: T) => z.array(item, { error: 'expected a list' });
const flag = text.transform((word) => /^(?:true|yes|on|y)$/i.test(word));
const whole = text.regex(/^\d+$/, 'expected a whole number').transform(Number);
const words = z.union([text, list(text)], { error: 'expected a text or a list of words' });
const mapping = <T extends z.ZodRawShape>(shape: T) =>
  z.object(shape, { error: 'expected a mapping' }).partial();

/** Turns a short form into the long one first, so that an error names the part that is wrong. */
const long = <T extends z.ZodType>(schema: T, from: (short: string) => unknown) =>
  z.preprocess((value) => (typeof value === 'string' ? from(value) : value), schema);

/** A list of names stands for a mapping. */
const byName = <T extends z.ZodType>(value: T, entry: (item: string) => [string, unknown]) =>
  z.preprocess(
    (given) =>
      Array.isArray(given) && given.every((item) => typeof item === 'string')
        ? Object.fromEntries(given.map(entry))
        : given,
    z.record(z.string(), value, { error: 'expected a mapping, or a list of texts' }),
  );

/** Null: the value comes from the project's variables. */
const variables = byName(text.nullable(), (item) => {
  const at = item.indexOf('=');
  return at < 0 ? [item, null] : [item.slice(0, at), item.slice(at + 1)];
});

const CONDITIONS = [
  'service_started',
  'service_healthy',
  'service_completed_successfully',
] as const;
const condition = z.enum(CONDITIONS, { error: `expected ${CONDITIONS.join(' or ')}` });

/** `folder` is that of the file in which the service stands. */
export function serviceSchema(folder: string) {
  const path = text.transform((one) => resolve(folder, one));
  const mounted = long(mapping({ source: text, target: text }), (source) => ({ source }));
  const envFile = z.object({ path, required: flag.default(true), format: text.optional() });
  return mapping({
    image: text,
    build: long(
      mapping({
        context: path,
        dockerfile: text,
        dockerfile_inline: text,
        target: text,
        args: variables,
      }),
      (context) => ({ context }),
    ),
    command: words,
    entrypoint: words,
    working_dir: text,
    stop_signal: text,
    environment: variables,
    env_file: long(list(long(envFile, (one) => ({ path: one }))), (one) => [one]),
    depends_on: byName(mapping({ condition, required: flag }).nullable(), (name) => [name, null]),
    healthcheck: mapping({ test: words, disable: flag }),
    restart: text.regex(
      /^(?:no|false|always|unless-stopped|on-failure(?::\d+)?|)$/,
      'expected no, always, on-failure or unless-stopped',
    ),
    deploy: mapping({ replicas: whole, restart_policy: mapping({ condition: text }) }),
    scale: whole,
    profiles: list(text),
    hostname: text,
    container_name: text,
    links: list(text),
    network_mode: text,
    networks: byName(mapping({ aliases: list(text) }).nullable(), (name) => [name, null]),
    ports: list(long(mapping({ published: text, target: text }), portOf)),
    volumes: list(
      long(mapping({ type: text, source: text, target: text }), volumeOf).transform((one) => ({
        target: one.target ?? '',
        source: one.type === 'bind' ? resolve(folder, one.source ?? '') : null,
        name: one.type === 'bind' ? undefined : one.source,
      })),
    ),
    configs: list(mounted),
    secrets: list(mounted),
    extends: long(z.object({ service: text, file: path.optional() }), (service) => ({ service })),
  });
}

type Keys = z.output<ReturnType<typeof serviceSchema>>;

export interface Service extends Keys {
  /** `file:line` of each key; that of the service itself is under ''. */
  readonly places: Readonly<Record<string, string>>;
  /** Whether its `environment` is written as a list. */
  readonly hasListedVariables?: boolean;
  /** The variables of its project, which may be an included one. */
  readonly scope: Readonly<Record<string, string>>;
}

/** `[ip:][published:]target[/protocol]` */
function portOf(short: string) {
  const [target, published] = short
    .replace(/\/\w+$/, '')
    .split(':')
    .toReversed();
  return { target, published };
}

/** `[source:]target[:mode]`; a source that is no path names a volume. */
function volumeOf(short: string) {
  const [source = '', target] = short.split(':');
  if (target === undefined) return { target: source };
  return { type: /^[./~]/.test(source) ? 'bind' : 'volume', source, target };
}

/** Keys of the specification that a simulation has no use for. */
export const IGNORED = `annotations attach blkio_config cap_add cap_drop cgroup cgroup_parent
  cpu_count cpu_percent cpu_period cpu_quota cpu_rt_period cpu_rt_runtime cpu_shares cpus cpuset
  credential_spec develop device_cgroup_rules devices dns dns_opt dns_search domainname expose
  external_links gpus group_add init ipc isolation label_file labels logging mac_address mem_limit
  mem_reservation mem_swappiness memswap_limit oom_kill_disable oom_score_adj pid pids_limit
  platform privileged pull_policy pull_refresh_after
  read_only runtime security_opt shm_size stdin_open storage_opt
  sysctls tmpfs tty ulimits use_api_socket user userns_mode uts`.split(/\s+/);

/** Keys that would change a run, and are not simulated. */
export const NOT_APPLIED = `extra_hosts models post_start pre_stop provider
  stop_grace_period volumes_from`.split(/\s+/);

/** Later mappings add to earlier ones, and so do lists, except commands and equal mount points. */
export function merged<T>(base: T, later: T, key = ''): T {
  if (later === undefined) return base;
  if (Array.isArray(base) && Array.isArray(later)) {
    if (['command', 'entrypoint', 'test'].includes(key)) return later;
    const all: unknown[] = [...base, ...later];
    if (!['volumes', 'configs', 'secrets'].includes(key)) return all as T;
    const mounts = all as { target?: string; source?: string }[];
    return [...new Map(mounts.map((one) => [one.target ?? one.source, one])).values()] as T;
  }
  if (!isMapping(base) || !isMapping(later)) return later;
  const entries = Object.entries(later).map(([name, one]) => [name, merged(base[name], one, name)]);
  return { ...base, ...Object.fromEntries(entries) } as T;
}

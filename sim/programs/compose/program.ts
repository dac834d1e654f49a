/** One Compose service as a program, or the reason why it is left out. */
import { basename } from 'node:path';
import { maskSecrets, secretsAmong } from '../../support/io/index.ts';
import { readLaunch } from './command/launch.ts';
import type { Launch } from './command/state.ts';
import { isWait } from './command/waiting.ts';
import { joinWords } from './command/words.ts';
import { containerOf, placeOf, type Container, type Context } from './container.ts';
import { NOT_APPLIED, type Service } from './file/service.ts';
import { Findings, own, type Env } from './findings.ts';
import { repositoryOf, standInFor, unsupportedIn } from './image/stand-ins.ts';
import { ownBuilds } from './image/own-image.ts';
import type { Options } from './image/server.ts';

/** The keys of a program that hold no secrets, and so may stand in a saved scenario. */
interface Outline {
  /** A stand-in, a command line, or the path of an executable. */
  readonly run: string;
  readonly count?: number;
  readonly restart?: string;
  readonly hosts?: readonly string[];
  readonly after?: readonly string[];
  readonly ready?: 'exit' | { readonly port: number } | { readonly url: string };
}

export interface ComposeProgram {
  readonly outline: Outline;
  readonly env: Env;
  /** The options of its stand-in; null if it runs the project's code. */
  readonly options: Options | null;
  /** The ports of its container that the files name, published ones first. */
  readonly ports: readonly number[];
  /** The URL of its health check, on localhost. */
  readonly health: string | null;
  /** Null if its image has no files of the project. */
  readonly container: Container | null;
  /** Null for a stand-in, or if `programs` gives it another `run`. */
  readonly launch: Launch | null;
  /** Undefined for SIGTERM. */
  readonly stopSignal: string | undefined;
}

export interface LeftOut {
  readonly name: string;
  readonly reason: string;
  /** SQLite, RabbitMQ or Kafka. */
  readonly unsupported?: string;
}

/** Docker waits 100 ms at first and longer each time. */
const RESTART = '1s';
const NODE_TOOLS = /(?<![\w-])(?:(?:ts-)?node|npm|npx|yarn|pnpm|tsx)(?![\w-])/;
const MIGRATES = /\b(?:migrate|migrations?|seeds?)\b/;

/** The service as the project's own code, if it names the image that the project publishes. */
export function ownProgramOf(
  name: string,
  service: Service,
  context: Context,
  run: unknown,
): ComposeProgram | LeftOut | null {
  const isBuilt = [...context.services.values()].some(
    (one) => one.build && one.image === service.image,
  );
  let problem: string | undefined;
  for (const build of isBuilt ? [] : ownBuilds(service, context.folder)) {
    const found = new Findings();
    found.variables.push(...context.found.variables);
    const tried = programOf(name, { ...service, build }, { ...context, found }, undefined);
    problem ??= [...found.problems][0];
    if ('reason' in tried || found.problems.size > 0) continue;
    if (run !== undefined && run !== tried.outline.run) return null;
    context.found.notes.add(`${name}: the project's folder runs in place of ${service.image}`);
    return programOf(name, { ...service, build }, context, run);
  }
  if (problem === undefined || run !== undefined) return null;
  return { name, reason: `the project's folder cannot run in its place: ${maskSecrets(problem)}` };
}

/** `run` is what `programs` gives for this service, if anything. */
export function programOf(
  name: string,
  service: Service,
  context: Context,
  run: unknown,
  executable?: string,
): ComposeProgram | LeftOut {
  const count = service.deploy?.replicas ?? service.scale ?? 1;
  if (count === 0 && run === undefined) return { name, reason: 'it has 0 replicas' };
  // Mistakes in a service that is left out do not matter.
  const found = new Findings();
  const container = containerOf(service, { ...context, found });
  const { image, env, command, copies } = container;
  if (service.image === undefined && service.build === undefined) {
    found.problem(placeOf(service), `${name} has neither image nor build`);
  }
  const line = lineOf(command.value);
  const [tool = ''] = line.replace(/^(?:exec|npx) /, '').split(' ');
  const known = executable === undefined ? (standInFor(image) ?? standInFor(tool)) : undefined;
  const isNode = /^node(?:js)?\b|^nodejs\d/.test(repositoryOf(image)) || NODE_TOOLS.test(line);
  const hasCode = executable !== undefined || (known === undefined && isNode && copies.length > 0);
  const variables = [...context.found.variables, ...found.variables];
  const masked = maskSecrets(line, secretsAmong(variables, [...context.services.keys()]));
  const usual = executable ?? known?.standIn ?? masked;
  const isReplaced = executable !== undefined || (run !== undefined && run !== usual);
  const launch = hasCode && !isReplaced ? readLaunch(command, container, found) : null;
  const words = known === undefined ? [] : serverWords(container);
  const server = { name, image, place: placeOf(service, 'volumes'), env, words, copies, found };
  const options = known?.options(server) ?? null;
  const isClient = known !== undefined && known.clients.test(words.join(' '));
  const reason = isReplaced ? null : whyLeftOut({ container, launch, isClient, options, found });
  if (reason !== null) {
    const unsupported = unsupportedIn(image);
    if (unsupported === undefined) return { name, reason };
    return { name, reason: `${unsupported} is not supported`, unsupported };
  }
  for (const problem of found.problems) context.found.problems.add(problem);
  for (const key of NOT_APPLIED.filter((one) => one in service.places)) {
    found.notes.add(`${key} is not applied`);
  }
  const signal = hasCode ? stopSignalOf(container, launch) : undefined;
  if (signal !== undefined)
    found.notes.add(`it is stopped by ${signal}, which traces call SIGTERM`);
  for (const note of found.notes) {
    context.found.notes.add(note.startsWith(`${name}: `) ? note : `${name}: ${note}`);
  }
  context.found.variables.push(...found.variables);
  const policy = service.deploy?.restart_policy?.condition ?? service.restart ?? 'no';
  const restarts = launch?.restarts === true || !/^(?:no|none|false|)$/.test(policy);
  const hosts = hostsOf(name, service, context);
  const published = (service.ports ?? []).map(({ target }) => Number(target));
  const ports = [...published, Number(env['PORT']), ...container.exposed];
  const mayEnd = published.length === 0 && /^(?:no|none|false|on-failure.*|)$/.test(policy);
  const isJob = mayEnd && launch !== null && endsInMigration(launch);
  const ready = isJob ? 'exit' : known === undefined ? readyOf(container) : undefined;
  return {
    outline: {
      run: usual,
      ...(count > 1 && { count }),
      ...(known === undefined && restarts && { restart: RESTART }),
      ...(hosts.length > 0 && { hosts }),
      ...(ready !== undefined && { ready }),
    },
    env: known === undefined ? env : {},
    options,
    ports: [...new Set(ports.filter((port) => port > 0 && port !== 9229))],
    health: healthUrlOf(container),
    container: hasCode ? container : null,
    launch,
    stopSignal: signal,
  };
}

/** Undefined for SIGTERM. */
export function stopSignalOf(container: Container | null | undefined, launch: Launch | null) {
  const signal = launch?.stopSignal ?? container?.stopSignal;
  return signal === 'SIGTERM' ? undefined : signal;
}

function endsInMigration({ steps, sql }: Launch): boolean {
  const last = steps.findLast((step) => !isWait(step));
  if (last === undefined) return sql.length > 0 && !steps.some(({ args }) => Number(args[0]) > 60);
  const words = [basename(last.file), ...last.args.filter((one) => !one.startsWith('-'))];
  return last === steps.at(-1) && MIGRATES.test(words.join(' '));
}

interface Read extends Pick<ComposeProgram, 'launch' | 'options'> {
  readonly container: Container;
  readonly isClient: boolean;
  readonly found: Findings;
}

function whyLeftOut({ container, launch, isClient, options, found }: Read): string | null {
  const { image, copies } = container;
  if (isClient) return 'it runs a native client';
  if (launch?.frontEnd !== undefined) return `${launch.frontEnd} is a server for development`;
  const [problem] = found.problems;
  const isForeign = !container.isBuilt && !repositoryOf(image).startsWith('node');
  if (isForeign && launch !== null && problem !== undefined) {
    return `${image} cannot run: ${maskSecrets(problem)}`;
  }
  if (options !== null || (found.problems.size > 0 && (launch !== null || image === '')))
    return null;
  if (launch === null) {
    const isBuilt = copies.length > 0 && !repositoryOf(image).startsWith('node');
    return isBuilt
      ? `${image} runs no Node program: name its executable`
      : `there is no stand-in for ${image}`;
  }
  return launch.steps.length + launch.sql.length > 0 ? null : 'its command starts no Node program';
}

/** A `run` that has no space or begins with a path would not be taken for a command. */
function lineOf(words: readonly string[]): string {
  const [first = '', flag, script] = words;
  const isShell = basename(first) === 'sh' && flag === '-c' && words.length === 3;
  const line = isShell ? (script ?? '').trim() : joinWords(words);
  return /^[^./].* /s.test(line) ? line : `exec ${line}`;
}

/** Servers are often started by `sh -c 'redis-server --requirepass $PASSWORD'`. */
function serverWords({ command: { value }, env }: Container): readonly string[] {
  const at = value.indexOf('-c');
  if (at < 1 || value[at - 1]?.endsWith('sh') !== true) return value;
  const words = (value[at + 1] ?? '').match(/"[^"]*"|'[^']*'|[^\s\\]+/g) ?? [];
  return words.map((word) => expandIn(word, env).replace(/^(["'])(.*)\1$/s, '$2'));
}

const expandIn = (text: string, env: Env): string =>
  text.replaceAll(
    /\$\{?(\w+)(?::-([^}]*))?\}?/g,
    (_all, name: string, usual = '') => own(env, name) || String(usual),
  );

function healthUrlOf({ healthcheck, env }: Container): string | null {
  const origin = /(https?:\/\/)?(?:localhost|127\.0\.0\.1|0\.0\.0\.0|\[::1?\])(:\d+)?/;
  const local = new RegExp(origin.source + /(\/(?:(?!&&)[^\s'"`)|;])*)?/.source);
  const [all, scheme = 'http://', port = '', path = '/'] =
    local.exec(expandIn(healthcheck, env)) ?? [];
  // A check in JavaScript may compute its port.
  const isWhole = port !== '' || (all?.includes('/', 8) === true && !healthcheck.includes('node'));
  const isHttp = /\b(?:curl|wget|fetch|http)/.test(healthcheck);
  return isHttp && isWhole ? `${scheme}localhost${port}${path}` : null;
}

function readyOf(container: Container): Outline['ready'] {
  const check = expandIn(container.healthcheck, container.env);
  const url = healthUrlOf(container);
  // Without --fail, curl accepts any status.
  const acceptsAny = /\bcurl\b/.test(check) && !/\s(?:-\w*f|--fail)/.test(check);
  if (url !== null) return acceptsAny ? { port: Number(new URL(url).port || 80) } : { url };
  const port = /(?:\bnc\b.*\s|\/dev\/tcp\/[^/]+\/)(\d+)/.exec(check)?.[1];
  return port === undefined ? undefined : { port: Number(port) };
}

function hostsOf(name: string, service: Service, { services }: Context): string[] {
  const links = [...services.values()].flatMap((one) => one.links ?? []);
  const names = [
    service.hostname,
    service.container_name,
    ...Object.values(service.networks ?? {}).flatMap((network) => network?.aliases ?? []),
    ...links.filter((link) => link.startsWith(`${name}:`)).map((link) => link.split(':')[1]),
    ...(service.ports ?? []).map(({ published = '', target = '' }) =>
      /^\d+ \d+$/.test(`${published} ${target}`) ? `localhost:${published}:${target}` : undefined,
    ),
    service.network_mode === 'host' ? 'localhost' : undefined,
  ];
  return [...new Set(names)].filter((one): one is string => Boolean(one) && one !== name);
}

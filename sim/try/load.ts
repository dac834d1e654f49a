/** Chooses the service that gets the requests, and the requests that it gets. */
import { isFile, UsageError } from '../io/index.ts';
import { unknownHostText } from '../programs/index.ts';
import { hint } from '../scenario/index.ts';
import { described, type Reason } from '../run/index.ts';
import { count } from '../story/index.ts';
import { generateRequests, type HttpRequest } from './openapi.ts';
import { probe, StartError, type Answer, type Probed } from './probe.ts';
import type { App, Project } from './project.ts';
import { reachedBy, shallowReason, type Attempt, type Reached } from './reached.ts';
import { DOCUMENT_PATHS, documentIn, findDocumentFile, HEALTH_PATHS } from './requests.ts';
import { parseRequest, readDocument, type GivenRequest } from './requests.ts';

export interface Wishes {
  readonly service?: string | undefined;
  readonly urls: readonly string[];
  /** A file, or the path at which the service serves the document. */
  readonly openapi?: string | undefined;
  readonly seed: number;
}

export interface Load {
  readonly service: string;
  readonly origin: string;
  readonly requests: readonly HttpRequest[];
  /** Where the requests come from, and what is left out. */
  readonly summary: string;
  readonly reached: Reached;
  readonly unknownHosts: ReadonlySet<string>;
  readonly readyMs: number;
  /** Whether the project has stand-ins, and nothing connects to any of them. */
  readonly isIsolated: boolean;
  /** Set if the service needs more time than it takes to open its first port. */
  readonly ready: { readonly port: number } | { readonly url: string } | null;
  /** Set if too little succeeded without faults: then a pass would mean little. */
  readonly inconclusiveReason: Reason | null;
}

const get = (path: string): HttpRequest => ({ method: 'GET', path });
const isSuccess = (answer?: Answer) =>
  answer !== undefined && answer.status > 0 && answer.status < 400;

/** `options`: those of `simulate` that say what runs, for a test at `caller`. */
export async function planLoad(
  project: Project,
  wishes: Wishes,
  options: object,
  caller: string,
): Promise<Load> {
  const { given, candidates, file, document: written } = checked(project, wishes);
  const served = file !== undefined ? [] : wishes.openapi ? [wishes.openapi] : DOCUMENT_PATHS;
  const health = (app: App) => (app.health ? [app.health] : given.length > 0 ? [] : HEALTH_PATHS);
  const originOf = ({ app, port }: Target) =>
    `http://${project.isLocal ? 'localhost' : app.name}:${port}`;
  const ask = (target: Target) =>
    probe(options, caller, originOf(target), [
      ...[...health(target.app), ...served].map(get),
      ...given,
    ]);
  const named = given.flatMap(({ port }) => port ?? []);
  const [first] = candidates as [App];
  const guess = { app: first, port: named[0] ?? first.ports[0] ?? 3000 };
  const guessed = await ask(guess);
  const targets = targetsIn(guessed, candidates, named, project.isLocal);
  const tried: Tried[] = [];
  const works = ([, one]: Tried) => one.answers.some(isSuccess);
  for (const one of targets) {
    tried.push([one, originOf(one) === originOf(guess) ? guessed : await ask(one)]);
    if (tried.some(works) || named.includes(one.port)) break;
  }
  const speaksHttp = ([, one]: Tried) => one.answers.some(({ status }) => status > 0);
  const score = (one: Tried) => Number(works(one)) + Number(speaksHttp(one));
  const [target, probed] = tried.reduce((best, one) => (score(one) > score(best) ? one : best));

  const { app } = target;
  const origin = originOf(target);
  const answers = [...probed.answers];
  const [ofHealth = [], ofServed = []] = [health(app), served].map(({ length }) =>
    answers.splice(0, length),
  );
  const healthy = app.health ?? health(app).find((_, i) => isSuccess(ofHealth[i]));
  const documents = ofServed.map((one) => (isSuccess(one) ? documentIn(one.text) : null));
  const index = documents.findIndex((one) => one !== null);
  if (file === undefined && wishes.openapi !== undefined && index < 0) {
    const why = `${app.name} serves no OpenAPI document there (${resultOf(ofServed[0])})`;
    throw new UsageError(`--openapi ${wishes.openapi}: there is no such file, and ${why}`);
  }
  const generated = generateRequests(written ?? documents[index], wishes.seed);
  const ofGenerated =
    generated.requests.length === 0
      ? null
      : await probe(options, caller, origin, generated.requests);
  const paired = (requests: readonly HttpRequest[], all: readonly Answer[] = []) =>
    requests.map((request, i): Sent => ({ request, answer: all[i] }));
  const checks = paired(health(app).map(get), ofHealth).filter(
    ({ request }) => request.path === healthy,
  );
  const urls = paired(given, answers);
  const samples = paired(generated.requests, ofGenerated?.answers);
  const all = [...checks, ...urls, ...samples].map(({ request, answer }) => ({
    ...withoutHost(request),
    ...(answer?.leaves === true && { redirect: 'manual' as const }),
  }));
  const requests = [...new Map(all.map((one) => [JSON.stringify(one), one])).values()];
  const printed = printedText(ofGenerated?.errorLine ?? probed.errorLine);
  const unknownHosts = new Set([...probed.unknownHosts, ...(ofGenerated?.unknownHosts ?? [])]);
  if (requests.length === 0) {
    const error = new StartError(
      `${app.name} listens on port ${target.port}, but no request succeeded (GET /: ` +
        `${resultOf(ofHealth.at(-1))}). Name some URLs, as in: schism try /orders${printed}`,
    );
    throw Object.assign(error, { unknownHosts });
  }
  const document = file ?? `GET ${served[index]}`;
  const operations = `${count(generated.operations, 'operation')} of ${document}`;
  const sources = [
    ...(healthy === undefined ? [] : [`GET ${healthy}`]),
    ...(given.length === 0 ? [] : [count(given.length, 'URL')]),
    ...(generated.operations === 0 ? [] : [operations]),
  ];
  const failed = [...urls.filter(({ answer }) => !isSuccess(answer)), ...samples.filter(isBlocked)];
  const failures = abridged(
    failed.map(
      ({ request, answer }) =>
        `${request.method} ${request.path.replace(/\?.*/, '')}: ${resultOf(answer)}`,
    ),
  );
  const others = project.apps.filter(
    ({ name }) => name !== app.name && probed.listeners.get(name)?.length,
  );
  const unused = project.standIns.filter(
    (name) => !probed.reached.has(name) && !ofGenerated?.reached.has(name),
  );
  const notes = [
    ...generated.skipped.map((one) => `${one} is left out`),
    ...failures.map((one) => `without faults, ${one}`),
    ...others.map(({ name }) => `${name} gets no requests; --service ${name} changes that`),
    ...targets
      .filter(({ port }) => port !== target.port)
      .map(
        (one) => `port ${one.port} gets no requests; a URL such as ${originOf(one)}/ changes that`,
      ),
    ...[...unknownHosts].map(unknownHostText),
    ...unused.map(
      (name) =>
        `nothing connects to ${name}, so its failures are not tested: name a URL that uses it`,
    ),
  ];
  // A document lists the health check too, and often a greeting at the root.
  const useful = [...urls, ...samples.filter(({ request }) => !isHealth(request.path, healthy))];
  const isInVain = failed.length > 0 && !useful.some(({ answer }) => isSuccess(answer));
  const subject = samples.length === 0 ? 'your URLs' : `the operations of ${document}`;
  const why = `no request to ${subject} succeeded (${failures.join('; ')})`;
  const attempt = (
    source: Attempt['source'],
    { request, answer }: Sent,
    name?: string,
  ): Attempt => ({
    operation: name ?? `${request.method} ${request.path.replace(/\?.*/, '')}`,
    status: answer?.status ?? 0,
    source: request.method === 'GET' && isHealth(request.path, healthy) ? 'health' : source,
  });
  const attempts = [
    ...[...checks, ...urls].map((one) => attempt('url', one)),
    ...samples.map((one, i) => attempt('document', one, generated.names[i])),
  ];
  return {
    reached: reachedBy(attempts, [...probed.tables, ...(ofGenerated?.tables ?? [])]),
    service: app.name,
    origin,
    requests,
    summary: [`Requests to ${origin}: ${sources.join(', ')}`, ...notes].join('\n  '),
    unknownHosts,
    readyMs: probed.readyMs,
    isIsolated: unused.length > 0 && unused.length === project.standIns.length,
    ready: readyOf(probed, target.port, healthy),
    inconclusiveReason: isInVain
      ? described('no-request-succeeded', why + printed + remedyFor(failed), {
          clues: failures.join('; '),
        })
      : shallowReason(attempts),
  };
}

const withoutHost = ({ host: _host, port: _port, ...request }: GivenRequest) => request;

type Tried = readonly [Target, Probed];

interface Sent {
  readonly request: HttpRequest;
  readonly answer: Answer | undefined;
}

const isHealth = (path: string, healthy: string | undefined) =>
  path === healthy || HEALTH_PATHS.includes(path);

const printedText = (line: string | null) => (line === null ? '' : `\n  It printed: ${line}`);

const needsLogin = ({ answer }: Sent) => answer?.status === 401 || answer?.status === 403;

/** A 400 or a 404 is the usual response to generated data, and shows that the operation has run. */
const isBlocked = (sent: Sent) => needsLogin(sent) || (sent.answer?.status ?? 0) >= 500;

const abridged = (lines: readonly string[], all = [...new Set(lines)]) =>
  all.length <= 4 ? all : [...all.slice(0, 3), `${all.length - 3} more requests fail`];

function remedyFor(failed: readonly Sent[]): string {
  if (failed.some(({ answer }) => (answer?.status ?? 0) >= 500)) {
    return "\n  If the database needs migrations, pass --setup 'npm run migrate'";
  }
  return failed.some(needsLogin)
    ? '\n  Name a URL that needs no login, or write a test whose `client` logs in'
    : '';
}

function readyOf({ refusal, answers }: Probed, port: number, healthy?: string): Load['ready'] {
  if (refusal === null || !answers.some(isSuccess)) return null;
  const hasUrl = refusal === 'status' && healthy !== undefined;
  return hasUrl ? { url: `http://localhost:${port}${healthy}` } : { port };
}

const resultOf = (answer?: Answer) =>
  answer === undefined
    ? 'no answer'
    : answer.status === 0
      ? answer.text
      : `status ${answer.status}`;

/** Throws with all mistakes in the wishes, before anything runs. */
function checked({ apps }: Project, { urls, service, openapi }: Wishes) {
  const parsed = urls.map(parseRequest);
  const problems = parsed.filter((one) => typeof one === 'string');
  const given = parsed.filter((one): one is GivenRequest => typeof one !== 'string');
  const names = apps.map(({ name }) => name);
  const hosts = given.flatMap(({ host }) =>
    /^(?:localhost|127\.0\.0\.1|)$/.test(host ?? '') ? [] : [host ?? ''],
  );
  const wanted = [...new Set([...(service === undefined ? [] : [service]), ...hosts])];
  for (const name of wanted.filter((one) => !names.includes(one))) {
    problems.push(`"${name}" is no service of this project${hint(name, names, 'there are')}`);
  }
  if (wanted.length > 1) problems.push(`name one service at a time, not ${wanted.join(' and ')}`);
  const isServed = openapi?.startsWith('/') === true && !isFile(openapi);
  const file = isServed ? undefined : (openapi ?? findDocumentFile());
  let document: unknown;
  try {
    if (file !== undefined) document = readDocument(file);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    problems.push(error.message);
  }
  if (problems.length > 0) throw new UsageError(problems.join('\n'));
  // The service at the front has a port, and no other service depends on it.
  const rank = ({ name, ports }: App) =>
    Number(apps.some(({ after }) => after.includes(name))) + 2 * Number(ports.length === 0);
  const candidates = apps
    .filter(({ name }) => wanted.length === 0 || wanted.includes(name))
    .toSorted((a, b) => rank(a) - rank(b));
  return { given, candidates, file, document };
}

interface Target {
  readonly app: App;
  readonly port: number;
}

/** The usual ports of Prometheus exporters. */
const isForMetrics = (port: number) => [9090, 9091, 9100, 9464].includes(port);

/**
 * The ports of the service, the most likely one first. `named`: the ports in the user's URLs. One
 * that Compose publishes may not be the service's.
 */
function targetsIn(
  { listeners, errorLine }: Probed,
  candidates: readonly App[],
  named: readonly number[],
  isLocal: boolean,
): Target[] {
  const app = candidates.find(({ name }) => listeners.get(name)?.length);
  if (app === undefined) {
    const names = candidates.map(({ name }) => name).join(' or ');
    throw new StartError(
      `${names} does not listen on any port, so it gets no requests${printedText(errorLine)}`,
    );
  }
  const all = listeners.get(app.name) ?? [];
  const open = all.filter(({ address }) => isLocal || !/^(?:127\.|::1$)/.test(address));
  const ports = open.map(({ port }) => port);
  const others = [...app.ports, ...ports].toSorted(
    (a, b) => Number(isForMetrics(a)) - Number(isForMetrics(b)),
  );
  const ranked = [...new Set([...named, ...others])].filter((one) => ports.includes(one));
  if (ranked.length > 0) return ranked.map((port) => ({ app, port }));
  throw new StartError(
    `${app.name} listens only on ${all[0]?.address}, where no other container can reach it: ` +
      'make it listen on 0.0.0.0',
  );
}

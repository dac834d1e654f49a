/** Chooses the service that gets the requests, and the requests that it gets. */
import { isFile, UsageError } from '../io/index.ts';
import { hint } from '../scenario/index.ts';
import { count } from '../story/index.ts';
import { generateRequests, type HttpRequest } from './openapi.ts';
import { probe, StartError, type Answer, type Probed } from './probe.ts';
import type { App, Project } from './project.ts';
import { DOCUMENT_PATHS, documentIn, findDocumentFile, HEALTH_PATHS } from './requests.ts';
import { parseRequest, readDocument, withoutSecrets, type GivenRequest } from './requests.ts';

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
  readonly readyMs: number;
  /** Set if none of the user's URLs succeeded without faults: then a pass would mean little. */
  readonly doubt: string | null;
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
  let probed = await ask(guess);
  const target = targetIn(probed, candidates, named, project.isLocal);
  if (originOf(target) !== originOf(guess)) probed = await ask(target);

  const { app } = target;
  const answers = [...probed.answers];
  const [ofHealth, ofServed] = [health(app), served].map(({ length }) => answers.splice(0, length));
  const healthy = app.health ?? health(app).find((_, i) => isSuccess(ofHealth?.[i]));
  const documents = (ofServed ?? []).map((one) => (isSuccess(one) ? documentIn(one.text) : null));
  const index = documents.findIndex((one) => one !== null);
  if (file === undefined && wishes.openapi !== undefined && index < 0) {
    const why = `${app.name} serves no OpenAPI document there (${resultOf(ofServed?.[0])})`;
    throw new UsageError(`--openapi ${wishes.openapi}: there is no such file, and ${why}`);
  }
  const generated = generateRequests(written ?? documents[index], wishes.seed);
  const all = [...(healthy === undefined ? [] : [get(healthy)]), ...given, ...generated.requests];
  const requests = [
    ...new Map(all.map(withoutSecrets).map((one) => [JSON.stringify(one), one])).values(),
  ];
  if (requests.length === 0) {
    throw new StartError(
      `${app.name} listens on port ${target.port}, but no request succeeded (GET /: ` +
        `${resultOf(ofHealth?.at(-1))}). Name some URLs, as in: schism try /orders`,
    );
  }
  const document = file ?? `GET ${served[index]}`;
  const operations = `${count(generated.operations, 'operation')} of ${document}`;
  const sources = [
    ...(healthy === undefined ? [] : [`GET ${healthy}`]),
    ...(given.length === 0 ? [] : [count(given.length, 'URL')]),
    ...(generated.operations === 0 ? [] : [operations]),
  ];
  const failed = given.flatMap(({ method, path }, i) =>
    isSuccess(answers[i]) ? [] : [`${method} ${path}: ${resultOf(answers[i])}`],
  );
  const others = project.apps.filter(
    ({ name }) => name !== app.name && probed.listeners.get(name)?.length,
  );
  const notes = [
    ...generated.skipped.map((one) => `${one} is left out`),
    ...failed.map((one) => `without faults, ${one}`),
    ...others.map(({ name }) => `${name} gets no requests; --service ${name} changes that`),
  ];
  const isInVain = given.length > 0 && failed.length === given.length && generated.operations === 0;
  return {
    service: app.name,
    origin: originOf(target),
    requests,
    summary: [`Requests to ${originOf(target)}: ${sources.join(', ')}`, ...notes].join('\n  '),
    readyMs: probed.readyMs,
    doubt: isInVain ? `no request to your URLs succeeded (${failed.join('; ')})` : null,
  };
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

/** `named`: the ports in the user's URLs. One that Compose publishes may not be the service's. */
function targetIn(
  { listeners }: Probed,
  candidates: readonly App[],
  named: readonly number[],
  isLocal: boolean,
): Target {
  const app = candidates.find(({ name }) => listeners.get(name)?.length);
  if (app === undefined) {
    const names = candidates.map(({ name }) => name).join(' or ');
    throw new StartError(`${names} does not listen on any port, so it cannot be sent requests`);
  }
  const all = listeners.get(app.name) ?? [];
  const open = all.filter(({ address }) => isLocal || !/^(?:127\.|::1$)/.test(address));
  const ports = open.map(({ port }) => port);
  const port = [...named, ...app.ports, ...ports].find((one) => ports.includes(one));
  if (port !== undefined) return { app, port };
  throw new StartError(
    `${app.name} listens only on ${all[0]?.address}, where no other container can reach it: ` +
      'make it listen on 0.0.0.0',
  );
}

/** Chooses the service and the port that get the requests, and finds its health check. */
import { DOCUMENT_PATHS, documentIn } from './documents.ts';
import { sampleOf } from './operations.ts';
import { isSuccess, StartError, type Answer, type Probe } from './probe.ts';
import type { App, Project } from './project.ts';
import { HEALTH_PATHS } from './requests.ts';
import type { Asked } from './wishes.ts';

interface Place {
  readonly app: App;
  readonly port: number;
  readonly origin: string;
}

export interface Target extends Place {
  /** The health check, or else the last path that was tried as one. */
  readonly health: { readonly path: string; readonly answer: Answer } | undefined;
  /** The document that it serves, or else the first path that was tried for one. */
  readonly served: { readonly path: string; readonly answer: Answer } | undefined;
  /** Set if the service refused requests for a while after it seemed ready: the last refusal. */
  readonly refusal: 'port' | 'status' | null;
  /** 2: a request has succeeded. 1: one was answered. */
  readonly score: number;
}

/** A service may open its main port after another one, or answer 503 while it warms up. */
export const WARM_UP_S = 30;

export const printedText = ({ errorLine }: Probe): string =>
  errorLine === null ? '' : `\n  It printed: ${errorLine}`;

/** The probe is ready for requests to the target afterwards. `others`: the other open ports. */
export function findTarget(probe: Probe, project: Project, asked: Asked, openapi?: string) {
  const { given, candidates, file } = asked;
  const placeOf = (app: App, port: number): Place => {
    return { app, port, origin: `http://${project.isLocal ? 'localhost' : app.name}:${port}` };
  };
  const documents = file !== undefined ? [] : openapi ? [openapi] : DOCUMENT_PATHS;
  let last: Target | undefined;
  const visit = (place: Place) => {
    if (last?.origin === place.origin) return last;
    if (last !== undefined) probe.rewind();
    return (last = ask(probe, place, asked, documents));
  };
  const named = given.flatMap(({ port }) => port ?? []);
  const [first] = candidates as [App];
  const [open] = probe.listeners.bound.get(first.name) ?? [];
  const isSure = open !== undefined && !isForMetrics(open.port) && first.ports.length === 0;
  visit(placeOf(first, named[0] ?? first.ports[0] ?? (isSure ? open.port : 3000)));
  // Another port may open later.
  if (last?.score !== 2 && last?.refusal === null) probe.wait(WARM_UP_S);
  const [app, ports] = portsOf(probe, candidates, named, project.isLocal);
  const tried: Target[] = [];
  for (const port of ports) {
    tried.push(visit(placeOf(app, port)));
    if (tried.at(-1)?.score === 2 || named.includes(port)) break;
  }
  const target = visit(tried.reduce((best, one) => (one.score > best.score ? one : best)));
  const others = ports.filter((port) => port !== target.port).map((port) => placeOf(app, port));
  return { target, others };
}

function ask(probe: Probe, place: Place, asked: Asked, documents: readonly string[]): Target {
  const { app, origin } = place;
  const { given, headers } = asked;
  const answers: Answer[] = [];
  let refusal: Target['refusal'] = null;
  const get = (path: string) => {
    const send = () => probe.send(origin, { method: 'GET', path, headers });
    let answer = send();
    for (let s = 0; answers.length === 0 && s < WARM_UP_S; s++) {
      if (answer.status !== 503 && answer.body !== 'ECONNREFUSED') break;
      refusal = answer.status === 503 ? 'status' : 'port';
      probe.wait(1);
      answer = send();
    }
    answers.push(answer);
    return { path, answer };
  };
  const firstOf = (paths: readonly string[], works: (answer: Answer) => boolean) => {
    const all = [];
    for (const path of paths) if (all.push(get(path)) && works(answers.at(-1) as Answer)) break;
    return all;
  };
  const paths = app.health ? [app.health] : given.length > 0 ? [] : HEALTH_PATHS;
  const health = firstOf(paths, isSuccess).at(-1);
  const isDocument = (answer: Answer) => isSuccess(answer) && documentIn(answer.body) !== null;
  const all = firstOf(documents, isDocument);
  const served = all.find(({ answer }) => isDocument(answer)) ?? all[0];
  const reads = given.map(sampleOf).filter(({ method }) => method === 'GET');
  if (!answers.some(isSuccess)) firstOf([...reads.map(({ path }) => path), '/'], isSuccess);
  const score = Number(answers.some(isSuccess)) + Number(answers.some(({ status }) => status > 0));
  return { ...place, health, served, refusal, score };
}

/** The usual ports of Prometheus exporters. */
const isForMetrics = (port: number) => [9090, 9091, 9100, 9464].includes(port);

/**
 * The ports of the service, the most likely one first. `named`: the ports in the user's URLs. One
 * that Compose publishes may not be the service's.
 */
function portsOf(
  probe: Probe,
  candidates: readonly App[],
  named: readonly number[],
  isLocal: boolean,
): [App, number[]] {
  const { bound } = probe.listeners;
  const app = candidates.find(({ name }) => bound.get(name)?.length);
  if (app === undefined) {
    const names = candidates.map(({ name }) => name).join(' or ');
    throw new StartError(
      `${names} does not listen on any port, so it gets no requests${printedText(probe)}`,
    );
  }
  const all = bound.get(app.name) ?? [];
  const open = all.filter(({ address }) => isLocal || !/^(?:127\.|::1$)/.test(address));
  const ports = open.map(({ port }) => port);
  const others = [...app.ports, ...ports].toSorted(
    (a, b) => Number(isForMetrics(a)) - Number(isForMetrics(b)),
  );
  const ranked = [...new Set([...named, ...others])].filter((one) => ports.includes(one));
  if (ranked.length > 0) return [app, ranked];
  throw new StartError(
    `${app.name} listens only on ${all[0]?.address}, where no other container can reach it: ` +
      'make it listen on 0.0.0.0',
  );
}

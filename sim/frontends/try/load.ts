/** Finds out what the clients send, in one run without faults, and what that reaches. */
import { unknownHostText } from '../../programs/cluster/index.ts';
import { described, reason, type Reason } from '../../reasons/index.ts';
import { count } from '../../report/story/index.ts';
import type { Plan } from './client-text.ts';
import { Explorer, type Explored } from './explore.ts';
import { checkedFlows, flowsOf, flowTo, type Flow } from './flows.ts';
import { withoutWrongGuesses } from './guesses.ts';
import { isAboutLogin, logIn, type Entry } from './login.ts';
import { offerOf, type Offer } from './offer.ts';
import { nameOf, sampleOf, shapeOf } from './operations.ts';
import { isSuccess, lacksTable, Probe, resultOf, StartError } from './probe.ts';
import type { Project } from './project.ts';
import { reachedBy, shallowReason, type Attempt, type Reached } from './reached.ts';
import { HEALTH_PATHS } from './requests.ts';
import type { Sample, Step } from './steps.ts';
import { findTarget, printedText, type Target } from './target.ts';
import { isDenied, Visitor, type Outcome } from './visitor.ts';
import { readWishes, type Asked, type Wishes } from './wishes.ts';

export interface Load extends Plan {
  readonly service: string;
  /** A request that the service does not expect, and that makes it exit. */
  readonly fatal: Flow | null;
  /** Where the requests come from, and what is left out. */
  readonly summary: string;
  readonly reached: Reached;
  readonly unknownHosts: ReadonlySet<string>;
  readonly readyMs: number;
  /** How long clients and faults must wait after that. A unique index may be missing before. */
  readonly warmUpS: number;
  /** Whether the project has stand-ins, and nothing connects to any of them. */
  readonly isIsolated: boolean;
  /** A request has failed because a table does not exist. */
  readonly lacksTables: boolean;
  /** Set if the service needs more time than it takes to open its first port. */
  readonly ready: { readonly port: number } | { readonly url: string } | null;
  /** Set if too little succeeded without faults: then a pass would mean little. */
  readonly inconclusiveReason: Reason | null;
}

/** Many services listen while they still create their tables. */
export const SETTLING_S = 2;

const NO_SERVER = /ECONNREFUSED (?:127\.0\.0\.1|::1):\d+|Unknown database|Access denied for user/;
/** The driver of MongoDB tries for 30 s. */
const GIVES_UP_S = 35;

/** The outcomes of all requests, by their source. */
interface Visit {
  readonly entry: Entry;
  readonly health: readonly Outcome[];
  readonly urls: readonly Outcome[];
  readonly explored: readonly Explored[];
}

/** `options`: those of `simulate` that say what runs, for a test at `caller`. */
export async function planLoad(
  project: Project,
  wishes: Wishes,
  options: object,
  caller: string,
): Promise<Load> {
  const asked = readWishes(project, wishes);
  const probe = await Probe.open(options, caller);
  const { target, others } = findTarget(probe, project, asked, wishes.openapi);
  const { app, origin } = target;
  const offer = offerOf(probe, target, asked, wishes);
  const visitor = new Visitor(probe, origin, asked.headers);
  visitor.choices = offer.choices;
  probe.wait(SETTLING_S);
  const warmUpS = probe.hasDefined ? SETTLING_S : 0;
  const visit = visitAll(visitor, target, offer, asked);
  const { entry, health, urls, explored } = visit;
  const { account } = entry;
  const accepted = explored.filter(({ isAccepted }) => isAccepted).map(({ step }) => step);
  // The service is meant to accept these, so an error or a hang is its own.
  const stated = explored.filter(
    (one) => one.source.isStated && !one.isAccepted && !isDenied(one.answer),
  );
  const plain = [...health, ...urls, ...stated].map(({ step }) => step);
  const flows = [
    ...flowsOf(accepted, visitor.steps),
    ...checkedFlows(visitor, explored, [...accepted, ...plain]),
    ...plain.map((step) => flowTo(step, visitor.steps)),
  ];
  const all = [...entry.outcomes, ...urls, ...explored];
  const isDeep = ({ step }: Outcome) => !isHealth(step, target);
  const works = [...urls, ...explored].some((one) => isDeep(one) && one.isAccepted);
  const [refusal] = probe.refusals;
  if (refusal !== undefined && !works) throw refusal;
  if (!works && all.length > 0 && !probe.wait(GIVES_UP_S) && NO_SERVER.test(probe.lastExit)) {
    const [why] = NO_SERVER.exec(probe.lastExit) ?? [];
    throw new StartError(
      `${app.name} exits by itself, because it lacks a server or its database (${why}): ` +
        'name it in .env or in a Compose file',
    );
  }
  const fatal = [...entry.outcomes, ...explored].find(
    (one) => one.answer.exits === true && !plain.includes(one.step),
  );
  const lacksTables = all.some(({ answer }) => lacksTable(answer));
  if (flows.length === 0 && fatal !== undefined) flows.push(flowTo(fatal.step, visitor.steps));
  // The search still shows what happens to requests that fail.
  if (flows.length === 0)
    flows.push(...all.slice(0, 1).map(({ step }) => flowTo(step, visitor.steps)));
  if (flows.length === 0) {
    const error = new StartError(
      `${app.name} listens on port ${target.port}, but no request succeeded (GET /: ` +
        `${resultOf(target.health?.answer)}). Name some URLs, as in: schism try /orders` +
        printedText(probe),
    );
    throw Object.assign(error, { unknownHosts: probe.unknownHosts });
  }

  const attempts = attemptsOf(visit, target);
  const isLocked = all.some(({ answer }) => isDenied(answer));
  const isPastLogin = isLocked && accepted.slice(0, 30).some((step) => visitor.isProtected(step));
  const failed = [...urls.filter((one) => !one.isAccepted), ...explored.filter(isBlocked)];
  const failures = abridged(
    failed.map(({ step, answer }) => `${step.operation}: ${resultOf(answer)}`),
  );
  const { bound, reached: connected } = probe.listeners;
  const unused = project.standIns.filter((name) => !connected.has(name));
  const sources = [
    ...health.map(({ step }) => step.operation),
    ...(urls.length === 0 ? [] : [count(urls.length, 'URL')]),
    ...offer.sources,
    ...explored.filter((one) => one.source.isGuess).map(({ step }) => step.operation),
  ];
  const logins = [...new Set(account?.steps.map(({ operation }) => operation))];
  const notes = [
    ...(logins.length === 0 ? [] : [`each client logs in: ${logins.join(', ')}`]),
    ...(warmUpS > 0 ? [`it listens before it has its tables, so runs wait ${warmUpS} s`] : []),
    ...offer.notes,
    ...failures.map((one) => `without faults, ${one}`),
    ...project.apps
      .filter(({ name }) => name !== app.name && bound.get(name)?.length)
      .map(({ name }) => `${name} gets no requests; --service ${name} changes that`),
    ...others.map(
      (one) => `port ${one.port} gets no requests; a URL such as ${one.origin}/ changes that`,
    ),
    ...[...probe.unknownHosts].map(unknownHostText),
    ...unused.map(
      (name) =>
        `nothing connects to ${name}, so its failures are not tested: name a URL that uses it`,
    ),
  ];
  const problem = account === null ? entry.problem : null;
  const isBroken = failed.some((one) => !isDenied(one.answer));
  const subject =
    offer.document === undefined ? 'your URLs' : `the operations of ${offer.document}`;
  const inVain = () => {
    const whose = urls.length === 0 && offer.document === undefined ? 'its routes' : subject;
    const why = `no request to ${whose} succeeded (${failures.join('; ')})`;
    const message = why + printedText(probe) + ('setup' in options ? '' : remedyFor(failed));
    return described('no-request-succeeded', message, { clues: failures.join('; ') });
  };
  const guesses = offer.operations.filter(
    (one) => one.isGuess && !HEALTH_PATHS.includes(one.route),
  );
  const isAnyServed = all.some(({ step }) => !HEALTH_PATHS.includes(step.path));
  const isUnknown = !offer.isKnown || (guesses.length > 0 && isAnyServed);
  const paths = isAnyServed ? [] : [...new Set(guesses.map(({ route }) => route))];
  const given = {
    urls: asked.given.length > 0,
    login: asked.stated.length > 0,
    credentials: hasCredentials(asked),
  };
  const shallow =
    shallowReason(attempts, { isPastLogin, problem }, given) ??
    (works ? null : unservedReason(app.name, isUnknown, paths));
  return {
    service: app.name,
    origin,
    headers: { ...asked.headers, ...visitor.ways[0] },
    account,
    flows,
    fatal: fatal === undefined ? null : flowTo(fatal.step, visitor.steps),
    reached: reachedBy(attempts, probe.tables),
    summary: [`Requests to ${origin}: ${sources.join(', ')}`, ...notes].join('\n  '),
    unknownHosts: probe.unknownHosts,
    readyMs: probe.readyMs,
    isIsolated: unused.length > 0 && unused.length === project.standIns.length,
    lacksTables,
    warmUpS,
    ready: readyOf(target),
    inconclusiveReason: isBroken && !works ? inVain() : shallow,
  };
}

/** `paths`: those that the code of the program mentions, and that it does not serve. */
function unservedReason(program: string, isUnknown: boolean, paths: string[]): Reason | null {
  if (!isUnknown) return paths.length === 0 ? null : reason('guesses-unserved', { program, paths });
  const message =
    `only the health check succeeded; the routes of ${program} are unknown. ` +
    'Name URLs, as in: schism try /orders, or pass --openapi or --requests';
  return described('only-health-check', message, { program });
}

function hasCredentials({ headers }: Asked): boolean {
  return Object.keys(headers).some((name) => /auth|key|token|cookie/.test(name));
}

function visitAll(visitor: Visitor, target: Target, offer: Offer, asked: Asked): Visit {
  const { operations, keyHeaders } = offer;
  const { variables } = target.app;
  const recorded = asked.recordings.map(({ headers }) => headers);
  const clues = {
    operations: hasCredentials(asked) ? [] : operations,
    stated: asked.stated,
    keyHeaders,
    variables,
    recorded,
  };
  const entry = logIn(visitor, clues);
  const send = (sample: Sample): Outcome => {
    const step = {
      ...sample,
      operation: `${sample.method} ${sample.path.replace(/\?.*/, '')}`,
      name: '',
    };
    const answer = visitor.send(step);
    return { step, answer, isAccepted: isSuccess(answer) };
  };
  const { health, app } = target;
  const hasHealth = health !== undefined && (app.health !== null || isSuccess(health.answer));
  const checks = hasHealth ? [send({ method: 'GET', path: health.path })] : [];
  const urls = asked.given.map(sampleOf).map(send);
  const taken = [...checks, ...urls, ...(entry.account === null ? [] : entry.outcomes)];
  const names = new Set(taken.map(({ step }) => shapeOf(step.operation)));
  const rest = operations.filter(
    (one) => !names.has(shapeOf(nameOf(one))) && !isAboutLogin(one, entry),
  );
  const explored = withoutWrongGuesses(new Explorer(visitor).explore(rest), checks);
  return { entry, health: checks, urls, explored };
}

function attemptsOf({ entry, health, urls, explored }: Visit, target: Target): Attempt[] {
  const attempt =
    (source: Attempt['source']) =>
    (one: Outcome): Attempt => ({
      operation: one.step.operation,
      // A form that is refused may come back with status 200.
      status: isSuccess(one.answer) && !one.isAccepted ? 401 : one.answer.status,
      source: isHealth(one.step, target) ? 'health' : source,
    });
  return [
    ...[...health, ...urls].map(attempt('url')),
    ...entry.outcomes.map(attempt('login')),
    ...explored.map(attempt('document')),
  ];
}

/** A document lists the health check too, and often a greeting at the root. */
const isHealth = ({ method, path }: Step, { health }: Target) =>
  method === 'GET' && (path === health?.path || HEALTH_PATHS.includes(path));

/** A 400 or a 404 is the usual response to generated data, and shows that the operation has run. */
const isBlocked = ({ answer }: Outcome) =>
  isDenied(answer) || answer.status >= 500 || answer.status === 0;

const abridged = (lines: readonly string[], all = [...new Set(lines)]) =>
  all.length <= 4 ? all : [...all.slice(0, 3), `${all.length - 3} more requests fail`];

const remedyFor = (failed: readonly Outcome[]) =>
  failed.some(({ answer }) => answer.status >= 500)
    ? "\n  If the database needs migrations, pass --setup 'npm run migrate'"
    : '';

function readyOf({ refusal, score, port, health }: Target): Load['ready'] {
  if (refusal === null || score === 0) return null;
  const hasUrl = refusal === 'status' && health !== undefined && isSuccess(health.answer);
  if (hasUrl) return { url: `http://localhost:${port}${health.path}` };
  return refusal === 'port' || score === 2 ? { port } : null;
}

/** One run without faults: finds out where the programs listen, and what some requests get. */
import { NotSimulatedError, type Observer, type World } from '../engine/index.ts';
import { maskSecrets } from '../io/index.ts';
import { Listeners, programOn, programStates, unknownHostText } from '../programs/index.ts';
import { ClientSource, openPrograms } from '../simulate/index.ts';
import { runInSlices } from '../trace/index.ts';
import type { HttpRequest } from './openapi.ts';
import { tableWrittenBy } from './reached.ts';

export interface Answer {
  /** 0: there was no response. */
  readonly status: number;
  /** The body, or the cause of the failure. */
  readonly text: string;
  /** It redirects to another host, such as a login provider. */
  readonly leaves?: boolean;
}

export interface Probed {
  /** The virtual time after which all programs were ready. */
  readonly readyMs: number;
  /** By program. */
  readonly listeners: ReadonlyMap<string, readonly { address: string; port: number }[]>;
  /** In the order of the requests; the list ends early if the run did. */
  readonly answers: readonly Answer[];
  /** Set if the service refused requests for a while after it seemed ready: the last refusal. */
  readonly refusal: 'port' | 'status' | null;
  /** The programs to which something has connected. */
  readonly reached: ReadonlySet<string>;
  /** The tables that were written after the start. */
  readonly tables: ReadonlySet<string>;
  /** The last line about an error that the user's code printed. */
  readonly errorLine: string | null;
  /** The hosts that programs looked up in vain, until the last answer. */
  readonly unknownHosts: ReadonlySet<string>;
}

/** A program that fails before it is ready. Nothing has been tested then. */
export class StartError extends NotSimulatedError {
  override readonly reason = 'not-started';
  /** The program that has exited, if that is the cause. */
  program?: string | undefined;
  unknownHosts?: ReadonlySet<string>;
}

const TIMEOUT_MS = 15_000;
/** A service may open its main port after another one, or answer 503 while it warms up. */
const WARM_UP_S = 30;

const ERROR_LINE = /^(?! +at ).*(?:[eE]rror\b|ERROR\b).*\w/;

const clientText = (origin: string, requests: readonly HttpRequest[]) => `async ({ note }) => {
  const [origin, requests] = ${JSON.stringify([origin, requests])};
  async function send(request, url = new URL(origin + request.path), redirects = 5) {
    try {
      const signal = AbortSignal.timeout(${TIMEOUT_MS});
      const response = await fetch(url, { ...request, signal, redirect: 'manual' });
      const { status, headers } = response;
      const text = await response.text().catch(() => '');
      const next = status >= 300 && status < 400 && headers.get('location');
      if (!next || redirects === 0) return { status, text };
      if (new URL(next, url).origin !== url.origin) return { status, text, leaves: true };
      return await send(status < 307 ? {} : request, new URL(next, url), redirects - 1);
    } catch (error) {
      return { status: 0, text: String(error.cause?.code ?? error.message) };
    }
  }
  for (const request of requests) {
    let answer = await send(request);
    for (let s = 0; request === requests[0] && s < ${WARM_UP_S}; s++) {
      if (answer.status !== 503 && answer.text !== 'ECONNREFUSED') break;
      note('refusal', answer.status === 503 ? 'status' : 'port');
      await new Promise((resolve) => setTimeout(resolve, 1000));
      answer = await send(request);
    }
    note('answer', answer);
  }
}`;

export async function probe(
  options: object,
  caller: string,
  origin: string,
  requests: readonly HttpRequest[],
): Promise<Probed> {
  const client = new ClientSource(clientText(origin, requests));
  const quiet = { faults: [], machine: 'mild', duration: '3m', clients: 1, client };
  const subject = await openPrograms({ ...options, ...quiet }, caller);
  let answers: Answer[] = [];
  let refusal: Probed['refusal'] = null;
  let errorLine: string | null = null;
  const [ports, unknownHosts] = [new Listeners(), new Set<string>()];
  const tables = new Set<string>();
  let seen: World | undefined;
  const look = (world: World) => {
    for (const { reports } of programStates(world)) {
      const notes = reports?.since(0).filter(([kind]) => kind === 'note') ?? [];
      const noted = (name: string) => notes.filter((one) => one[1] === name).map((one) => one[2]);
      if (notes.length > 0) {
        answers = noted('answer') as unknown as Answer[];
        refusal = (noted('refusal').at(-1) ?? null) as Probed['refusal'];
      }
    }
  };
  const interrupted = () => answers.length >= requests.length;
  const afterEvent: Observer['afterEvent'] = ({ nodes }, { event }) => {
    const state = programOn(nodes[event.actor]);
    if (state === null) return;
    for (const host of state.life.lastTick.unknownHosts ?? []) {
      // How long the run goes on after the last answer depends on the speed of this machine.
      look(seen as World);
      if (!interrupted()) unknownHosts.add(host);
    }
    for (const { event: name, context } of state.life.lastTick.logs) {
      if (name !== 'sql_result' || seen?.isStarting !== false) continue;
      const { text = '', tag = '' } = context as Readonly<Record<string, string>>;
      const table = tableWrittenBy(text, tag);
      if (table !== undefined) tables.add(table);
    }
    if (!state.life.isUserCode) return;
    const lines = state.said.flatMap((text) => text.split('\n'));
    const line = lines.findLast((one) => ERROR_LINE.test(one));
    if (line !== undefined) errorLine = maskSecrets(line).trim().slice(0, 200);
  };
  const begin = (world: World) => void (seen = world);
  const observers = [ports, { begin, afterEvent }];
  const slices = runInSlices(subject.prepare('1'), { interrupted, observers }, 20);
  for (const world of slices) look(world);
  const world = seen as World;
  look(world);
  if (world.isStarting) {
    const lines = [startProblem(world), ...[...unknownHosts].map(unknownHostText)];
    const program = failedIn(world)?.program;
    throw Object.assign(new StartError(lines.join('\n  ')), { program, unknownHosts });
  }
  const readyMs = Math.round(world.readyAt / 1000);
  return {
    readyMs,
    listeners: ports.bound,
    answers: answers.slice(0, requests.length),
    refusal,
    reached: ports.reached,
    tables,
    errorLine,
    unknownHosts,
  };
}

const failedIn = (world: World) =>
  programStates(world).find(({ ended }) => ended !== null && ended.code !== 0);

function startProblem(world: World): string {
  const failed = failedIn(world);
  if (!failed?.ended) return world.violation?.message ?? 'the programs do not get ready';
  const { program, ended, lastLine } = failed;
  const said = ended.error ?? (lastLine && `It last printed: ${lastLine}`) ?? '';
  const head = `${program} does not start: it exits with code ${ended.code}`;
  return [head, ...said.split('\n').slice(0, 6).filter(Boolean)].join('\n  ');
}

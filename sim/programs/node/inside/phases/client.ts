/** Calls a test's client function repeatedly, and reports the outcomes of its requests. */
import { running } from '../../runtime.ts';
import { plain } from '../../plain.ts';
import { isInjected429 } from '../../../machine/gateway-page.ts';
import type { PlannedCall } from '../../../machine/harsh.ts';
import { evaluate } from '../loader.ts';
import type { Source } from '../running.ts';
import { Load } from './load.ts';
import { DATA_NOTE } from './data.ts';
import { httpClient, type HttpClient } from './http-client.ts';

/** What the `client` function of a test gets, to call the programs and to record what it saw. */
export interface ClientTools {
  /** One of the values, chosen by the seed of the run. */
  readonly pick: <const Values extends readonly unknown[]>(...values: Values) => Values[number];
  /** Records a value under a name; `finally` reads it with `noted(name)`. */
  readonly note: (name: string, value?: unknown) => void;
  /** The host name of this client: `client-2`. */
  readonly id: string;
  /**
   * Runs a step, such as a login, in the first call, and returns its result in all calls. If it
   * returns false, or one of its requests fails, this call ends and the next one tries again.
   */
  readonly once: <Result>(step: () => Result | Promise<Result>) => Promise<Exclude<Result, false>>;
  /** This client's connection to a service, `http('http://api:3000')`, with its cookies. */
  readonly http: (origin: string) => HttpClient;
  /** Digits that no other call of any client gets in this run, for names and keys. */
  readonly unique: () => string;
}

/** Ends a call whose `once` has not succeeded. */
const TRY_AGAIN = new Error('a step of once() did not succeed');

type Client = (tools: ClientTools) => unknown;

/** The longest delay of a timer. */
const FOR_EVER_MS = 0x7fff_ffff;

const NETWORK_CODE =
  /^(?:E(?:CONN\w+|PIPE|TIMEDOUT|NOTFOUND|AI_AGAIN|\w+UNREACH)|UND_ERR_\w+|57P0\d)$/;
const NETWORK_TEXT = /^(?:fetch failed|terminated)$|^connection (?:is closed|terminated)|^socket /i;

export function runClient(main: Source): void {
  const it = running();
  evaluate(main, null);
  const exported = it.own.files.get(main)?.exports as { default?: unknown; client?: unknown };
  const client = [exported, exported.default, exported.client].find(
    (one): one is Client => typeof one === 'function',
  );
  if (client === undefined) {
    const why = 'expected a function as its default export, and no await at its top level';
    return it.observe({ clientError: `${main.place.replace('/app/', '')}: ${why}` });
  }
  repeat(client).catch((error: unknown) => it.fail(withoutCacheFile(error)));
}

async function repeat(client: Client): Promise<void> {
  const it = running();
  const load = { isOver: false };
  let failedRequests = 0;
  it.own.events.on('SIGTERM', () => (load.isOver = true));
  it.own.onFetch = (response) => {
    const startedAt = it.steady;
    it.own.openFetches = [...(it.own.openFetches ?? []), startedAt];
    const settle = () => {
      const open = it.own.openFetches ?? [];
      it.own.openFetches = open.toSpliced(open.indexOf(startedAt), 1);
    };
    void response.then(
      (answer) => {
        settle();
        const { status } = answer;
        if (status >= 500 || isInjected429(answer)) failedRequests++;
        it.world.report?.(['status', String(status)]);
      },
      (error: unknown) => {
        settle();
        failedRequests++;
        it.world.report?.(['status', 'no answer']);
        it.world.report?.(['unanswered', causeOf(error)]);
      },
    );
  };
  const pace = new Load(it.startOptions.harsh?.load, () => it.random());
  const pick: ClientTools['pick'] = (...values) => values[pace.pick(values.length)];
  const note: ClientTools['note'] = (name, value) =>
    it.world.report?.(['note', name, plain(value, `the note "${name}"`)]);
  const { sweep, ...lasting } = lastingTools(note, () => failedRequests);
  it.world.report?.(['call', 'first']);
  const planned = it.startOptions.harsh?.calls?.values();
  // The timers of planned calls do not keep the process alive.
  if (planned !== undefined) it.timers.set(() => {}, FOR_EVER_MS);
  while (!load.isOver) {
    if (planned !== undefined && !(await reaches(planned.next().value))) break;
    const call = { at: Math.round(1000 * it.uptime()), draws: it.draws };
    it.own.calls = [...(it.own.calls ?? []), call];
    pace.beginCall(call.at / 1000);
    failedRequests = 0;
    try {
      await client({ pick, note, id: it.id, ...lasting });
      it.world.report?.(['call', 'returned']);
    } catch (error) {
      const hasFailedRequest = failedRequests > 0 || error === TRY_AGAIN;
      // Code that reads an error page as if it were a result fails in one of these two ways.
      const isMisread =
        error instanceof SyntaxError || error instanceof TypeError || error === TRY_AGAIN;
      if (!isNetworkError(error) && !(hasFailedRequest && isMisread)) throw error;
      if (!hasFailedRequest) it.world.report?.(['unanswered', causeOf(error)]);
    }
    const sweeping = sweep();
    if (sweeping !== null) await sweeping;
    if (planned !== undefined) continue;
    const pauseMs = pace.pauseMs(it.uptime());
    await new Promise((resolve) => it.timers.set(resolve, pauseMs));
  }
  it.finish({ code: 0, isDone: true });
}

/** The tools whose state lasts from one call to the next. */
function lastingTools(note: ClientTools['note'], failedRequests: () => number) {
  const it = running();
  const results = new Map<string, unknown>();
  const services = new Map<string, ReturnType<typeof httpClient>>();
  let [count, excused] = [0, 0];
  const failures = () => failedRequests() - excused;
  const attempt: ClientTools['once'] = async (step) => {
    const before = failures();
    const result = await step();
    if (result === false || failures() > before) throw TRY_AGAIN;
    return result as never;
  };
  const machine = {
    attempt,
    uptime: () => it.uptime(),
    note: (data: object) => note(DATA_NOTE, data),
    excuse: () => excused++,
  };
  const tools: Pick<ClientTools, 'once' | 'http' | 'unique'> = {
    async once(step) {
      // Each call makes the function anew, so only its text identifies it.
      const key = String(step);
      if (!results.has(key)) results.set(key, await attempt(step));
      return results.get(key) as never;
    },
    http(given) {
      const origin = given.replace(/\/$/, '');
      const service = services.get(origin) ?? httpClient(origin, machine);
      services.set(origin, service);
      return service.client;
    },
    // There are at most 100 clients.
    unique: () => String(1000 + 100 * count++ + Number(/\d+$/.exec(it.id)?.[0] ?? 1)),
  };
  async function sweepAll(): Promise<void> {
    for (const service of services.values()) {
      await service.sweep().catch((error: unknown) => {
        if (!isNetworkError(error)) throw error;
      });
    }
  }
  return { ...tools, sweep: () => (services.size === 0 ? null : sweepAll()) };
}

/** Waits for a call that a shrink has kept. False if the load ends first. */
async function reaches(call: PlannedCall | undefined): Promise<boolean> {
  const it = running();
  const inMs = call === undefined ? FOR_EVER_MS : call.at / 1000 - it.uptime();
  const isDue =
    inMs < 0.001 ||
    (await new Promise<boolean>((resolve) => {
      const stop = () => resolve(false);
      it.own.events.once('SIGTERM', stop);
      // Unlike `set`, this keeps fractions of a millisecond, on which a race may depend.
      it.timers.soon(() => (it.own.events.off('SIGTERM', stop), resolve(true)), inMs);
    }));
  if (call !== undefined) it.skipDrawsTo(call.draws);
  return isDue && call !== undefined;
}

function isNetworkError(error: unknown): boolean {
  const { name, code, message } = Object(error) as Record<string, unknown>;
  const isAborted = name === 'AbortError' || name === 'TimeoutError';
  return isAborted || NETWORK_CODE.test(String(code)) || NETWORK_TEXT.test(String(message));
}

function causeOf(error: unknown): string {
  const { cause = error } = Object(error) as { cause?: unknown };
  const { message, code } = Object(cause) as { message?: string; code?: string };
  return (message || code || 'an error').slice(0, 100);
}

/** A saved scenario runs a copy of the generated module, and must fail with the same text. */
function withoutCacheFile(error: unknown): unknown {
  if (error instanceof Error && error.stack !== undefined) {
    error.stack = error.stack.replaceAll(/\n +at .*client-[\da-f]{16}\.cjs.*/g, '');
  }
  return error;
}

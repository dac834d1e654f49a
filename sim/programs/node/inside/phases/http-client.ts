/** The `http` of a test's client: JSON, cookies and CSRF tokens, and the two checks of data. */
import { CookieJar, csrfTokenIn } from './cookies.ts';
import { succeededTwice, StoredPaths, type DataNote } from './data.ts';

export interface Reply {
  readonly status: number;
  /** The status is below 400. */
  readonly ok: boolean;
  /** Parsed if it is JSON, otherwise its text. Empty for a stream of events. */
  // oxlint-disable-next-line typescript/no-explicit-any -- only the test knows the shape
  readonly body: any;
  /** By their names in lower case. */
  readonly headers: Readonly<Record<string, string>>;
  /** The path that gave this answer, after redirects. */
  readonly path: string;
}

type Fields = Readonly<Record<string, string>>;

/** A string and `URLSearchParams` are sent as they are, and any other body as JSON. */
type Send = (path: string, body?: unknown, headers?: Fields) => Promise<Reply>;
type SendAs = (method: string, ...request: Parameters<Send>) => Promise<Reply>;

export interface HttpClient {
  /** Sent with each request: `api.headers.authorization = …`. */
  readonly headers: Record<string, string>;
  readonly get: (path: string, headers?: Fields) => Promise<Reply>;
  readonly post: Send;
  readonly put: Send;
  readonly patch: Send;
  readonly delete: Send;
  readonly send: SendAs;
  /** Like `once`, but the step runs again when the session is lost, without the old cookies. */
  readonly logIn: <Result>(step: () => Result | Promise<Result>) => Promise<Exclude<Result, false>>;
  /** Sends the request twice at once. Returns an answer that is `ok`, if there is one. */
  readonly burst: SendAs;
  /** A burst of a request that the service refuses as a duplicate. It must succeed at most once. */
  readonly expectOnce: SendAs;
  /** A GET of this path must find the resource from now on, also after faults. */
  readonly expectStored: (path: string) => void;
}

const MOST_REDIRECTS = 5;
const LOGIN_PAGE = /^[^?]*(?:log|sign)[-_]?in\/?(?:\?|$)/i;

interface Machine {
  uptime(): number;
  note(note: DataNote): void;
  /** A failed request gives `once` no reason to try again. */
  excuse(): void;
  /** Runs a step, and ends the call of the client unless it succeeds. */
  attempt: HttpClient['logIn'];
}

/** `sweep` reads the stored resources again, if that is due. */
export function httpClient(origin: string, machine: Machine) {
  const stored = new StoredPaths();
  let jar = new CookieJar();
  /** `added`: the headers that the login has set. */
  let session: { result: unknown; added: string[]; isLost: boolean } | null = null;
  /** The kinds of request that have succeeded. Others may be refused in any session. */
  const allowed = new Set<string>();
  const common: Record<string, string> = {};
  let csrfToken: string | undefined;

  async function exchange(method: string, url: URL, body: unknown, own: Fields): Promise<Reply> {
    const isPlain = body === undefined || typeof body === 'string' || isEncoded(body);
    const headers = new Headers(isPlain ? {} : { 'content-type': 'application/json' });
    const cookie = jar.headerFor(url.pathname);
    if (cookie !== '') headers.set('cookie', cookie);
    const token = jar.csrfToken ?? csrfToken;
    if (token !== undefined && method !== 'GET') headers.set('x-csrf-token', csrfToken ?? token);
    if (token !== undefined && method !== 'GET') headers.set('x-xsrf-token', token);
    for (const [name, value] of Object.entries({ ...common, ...own })) headers.set(name, value);
    const content = isPlain ? ((body ?? null) as string | null) : JSON.stringify(body);
    const response = await fetch(url, { method, headers, body: content, redirect: 'manual' });
    for (const line of response.headers.getSetCookie()) jar.store(line, url.pathname);
    const isStream = response.headers.get('content-type')?.includes('event-stream') === true;
    if (isStream) await response.body?.cancel();
    const text = isStream ? '' : await response.text();
    csrfToken = csrfTokenIn(text) ?? response.headers.get('x-csrf-token') ?? csrfToken;
    const { status } = response;
    const path = url.pathname + url.search;
    const fields = Object.fromEntries(response.headers);
    return { status, ok: status < 400, body: parsed(text), headers: fields, path };
  }

  const urlOf = (path: string) => new URL(origin + path);

  const follow: SendAs = async (method, path, body, headers = {}) => {
    let url = urlOf(path);
    for (let redirects = 0; ; redirects++) {
      const reply = await exchange(method, url, body, headers);
      const location = reply.status >= 300 && reply.ok ? reply.headers['location'] : undefined;
      const next = location === undefined ? null : URL.parse(location, url.href);
      // Another host, such as a login provider, does not exist in the simulation.
      if (next?.origin !== url.origin || redirects === MOST_REDIRECTS) return reply;
      if (reply.status < 307) [method, body, headers] = ['GET', undefined, {}];
      url = next;
    }
  };

  const send: SendAs = async (method, path, ...rest) => {
    const reply = await follow(method, path, ...rest);
    if (session === null) return reply;
    const kind = method + path.replace(/\?.*/, '').replaceAll(/[^/]*\d[^/]*/g, '');
    const isSentAway = LOGIN_PAGE.test(reply.path) && !LOGIN_PAGE.test(path);
    if (reply.status === 401 || isSentAway) session.isLost ||= allowed.has(kind);
    else if (reply.ok) allowed.add(kind);
    return reply;
  };

  const logIn: HttpClient['logIn'] = async (step) => {
    if (session?.isLost === false) return session.result as never;
    if (session !== null) {
      for (const name of session.added) delete common[name];
      [jar, csrfToken, session] = [new CookieJar(), undefined, null];
    }
    const before = Object.keys(common);
    const result = await machine.attempt(step);
    const added = Object.keys(common).filter((name) => !before.includes(name));
    session = { result, added, isLost: false };
    return result;
  };

  async function twice(...request: Parameters<SendAs>): Promise<Reply[]> {
    const both = await Promise.allSettled([send(...request), send(...request)]);
    const replies = both.flatMap((one) => (one.status === 'fulfilled' ? [one.value] : []));
    if (replies.length === 0) throw (both[0] as PromiseRejectedResult).reason;
    // Many services answer 500 when a unique index refuses the second of the two.
    if (replies.some(({ ok }) => ok) && replies.some(({ status }) => status >= 500))
      machine.excuse();
    return replies.toSorted((a, b) => Number(b.ok) - Number(a.ok));
  }

  const client: HttpClient = {
    headers: common,
    get: (path, headers) => send('GET', path, undefined, headers),
    post: (...request) => send('POST', ...request),
    put: (...request) => send('PUT', ...request),
    patch: (...request) => send('PATCH', ...request),
    delete: (...request) => send('DELETE', ...request),
    send,
    logIn,
    burst: async (...request) => (await twice(...request))[0] as Reply,
    async expectOnce(...request) {
      const began = machine.uptime();
      const replies = await twice(...request);
      const [first, second] = replies as [Reply, Reply?];
      const tookMs = machine.uptime() - began;
      if (!first.ok || second === undefined) return first;
      const isTwice = succeededTwice(first, second);
      if (isTwice === null) return first;
      const third = isTwice ? await send(...request) : null;
      const text = `${request[0]} ${request[1]}`;
      const statuses = [first.status, second.status];
      machine.note({ kind: 'burst', text, statuses, inTurn: third?.status ?? null, tookMs });
      return first;
    },
    expectStored: (path) => stored.add(path),
  };

  async function sweep(): Promise<void> {
    if (!stored.isDue(machine.uptime())) return;
    machine.note({ kind: 'sweep' });
    const read = async (path: string) => (await exchange('GET', urlOf(path), undefined, {})).status;
    machine.note({ kind: 'swept', ...(await stored.sweep(read)) });
  }
  return { client, sweep };
}

const isEncoded = (body: unknown) =>
  /^\[object (?:URLSearchParams|FormData|Blob|Uint8Array)]$/.test(
    Object.prototype.toString.call(body),
  );

function parsed(text: string): unknown {
  try {
    return /^\s*[[{"]/.test(text) ? JSON.parse(text) : text;
  } catch {
    return text;
  }
}

/** The client's requests and watches. All that it sends and receives passes the judge. */
import { observe } from 'schism/observe';
import { ALL, type Reply, type Request } from './api.ts';
import { Judge } from './checks/judge.ts';
import type { WatchStream } from './checks/watch-stream.ts';
import { Connection, type Stream } from './connection.ts';

/** `etcd-1`, or `etcd-1=127.0.0.1:2379` outside a simulation. */
const connections = new Map(
  (process.env['MEMBERS'] ?? 'etcd').split(',').map((one) => {
    const [name = '', address = `${name}:2379`] = one.split('=');
    return [name, new Connection(address)];
  }),
);

export const members = [...connections.keys()];
/** Those whose removal was requested. They owe no progress. */
export const leaving = new Set<string>();
export const watchStreams = new Set<Stream>();

/** The members' `--max-request-bytes`. Requests of the default size would slow a run down. */
export const maxRequestBytes = Number(process.env['MAX_REQUEST_BYTES'] ?? Infinity);

export const judge = new Judge(members, maxRequestBytes);
export const { history } = judge;
const DEADLINE_MS = 4000;
let [hasEvents, shown] = [false, ''];

function judged<Result>(step: () => Result): Result {
  history.now = performance.now();
  const result = step();
  const view = { breaches: history.breaches, hasEvents };
  if (shown !== (shown = JSON.stringify(view))) observe(view);
  return result;
}

/** Null after an error. */
export function ask(
  member: string,
  method: string,
  request: Request = {},
  deadlineMs = DEADLINE_MS,
): Promise<Reply | null> {
  const call = judged(() => judge.asked(member, method, request));
  return new Promise((resolve) => {
    const chunks: Reply[] = [];
    const answer = (reply: Reply) => {
      judged(() => judge.answered(call, reply));
      resolve(reply);
    };
    let isStuck = false;
    const collect = (chunk: Reply): void => {
      if (isStuck) return;
      chunks.push(chunk);
      isStuck = judged(() => judge.operator.isSnapshotStuck(call, chunks));
      if (isStuck) stream?.cancel();
    };
    const onReply = method === 'Snapshot' ? collect : answer;
    const onEnd = (error: string | null) => {
      if (error !== null) judged(() => judge.failed(call, error));
      else if (method === 'Snapshot') judged(() => judge.operator.checkSnapshot(call, chunks));
      resolve(null);
    };
    const stream = connections.get(member)?.open(method, { onReply, onEnd }, deadlineMs);
    stream?.send(request, true);
  });
}

/** The watches of a stream begin together, so every later request for progress covers them all. */
export function watch(
  member: string,
  requests: readonly Request[],
): { stream: Stream; watches: WatchStream } {
  const watches = judge.watch(member, requests);
  const stream = (connections.get(member) as Connection).open('Watch', {
    onReply(reply) {
      hasEvents ||= reply.events !== undefined;
      judged(() => watches.see(reply));
    },
    onEnd() {
      watchStreams.delete(stream);
      for (const one of watches.all) one.isOver = true;
    },
  });
  for (const request of requests) stream.send({ create_request: request });
  watchStreams.add(stream);
  return { stream, watches };
}

const followers = new Map<string, ReturnType<typeof watch>>();

/** Reads all keys at each member, and keeps a watch of them there, as a cache would. */
export function audit(): void {
  observe({ pending: judged(() => judge.pending(members.filter((one) => !leaving.has(one)))) });
  for (const member of history.isBroken ? [] : members) {
    const { stream, watches } = followers.get(member) ?? {};
    const last = watches?.all[0];
    if (last === undefined || last.isOver) {
      stream?.cancel();
      followers.set(member, watch(member, [{ ...ALL, start_revision: last?.next }]));
    }
    void ask(member, 'Range', ALL);
  }
}

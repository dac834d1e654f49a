// Given: plays the other four servers, and the clients, against one server of yours.
import { createSocket } from 'node:dgram';
import { observe } from 'schism/observe';
import type { Command, Message } from '../types.ts';

export const [b, c, d, e] = ['b:7001', 'c:7002', 'd:7003', 'e:7004'] as const;
export const clients = ['client:7005', 'client:7006', 'client:7007'] as const;

type Received =
  | Message
  | { readonly type: 'Answer'; readonly sequence: number; readonly counter: number };
type Of<Type> = Extract<Received, { type: Type }>;

const unread = new Map<string, Received[]>();
/** What a peer does at once with each message. */
export const handlers = new Map<string, (message: Received) => void>();
let wake = () => {};

const sockets = new Map(
  [b, c, d, e, ...clients].map((peer: string) => {
    const socket = createSocket('udp4', (bytes) => {
      const message = JSON.parse(String(bytes)) as Received;
      unread.get(peer)?.push(message);
      handlers.get(peer)?.(message);
      wake();
    });
    unread.set(peer, []);
    return [peer, socket.bind(Number(peer.split(':')[1]))];
  }),
);

export const sleep = (ms: number) => new Promise<void>((done) => setTimeout(done, ms));

export function tell(from: string, message: Message | Command): void {
  sockets.get(from)?.send(JSON.stringify({ ...message, from }), 7000, 'raft', () => {});
}

/** Forgets what a peer has received so far. */
export function clear(peer: string): void {
  unread.set(peer, []);
}

/** The next message of this type for a peer, or null if none comes in time. */
export async function next<Type extends Received['type']>(
  peer: string,
  type: Type,
  withinMs: number,
): Promise<Of<Type> | null> {
  const deadline = performance.now() + withinMs;
  for (;;) {
    const message = unread.get(peer)?.shift();
    if (message?.type === type) return message as Of<Type>;
    if (message !== undefined) continue;
    if (performance.now() >= deadline) return null;
    await new Promise<void>((done) => {
      const timer = setTimeout(done, deadline - performance.now());
      wake = () => done(clearTimeout(timer));
    });
  }
}

class Ended extends Error {}

/** Ends the case if the server has done what the paper forbids. */
export function forbid(isDone: unknown, what: string): void {
  if (!isDone) return;
  observe({ mistake: `raft ${what}` });
  throw new Ended();
}

/** Ends the case unless the server has done what the paper requires. */
export function need<Value>(value: Value | null | false, what: string): Value {
  if (value !== null && value !== false) return value;
  observe({ omission: `raft did not ${what}` });
  throw new Ended();
}

/** From now on the server may commit only up to this index. */
export function mayCommit(index: number, because = ''): void {
  observe({ mayCommit: index, because });
}

/** Each run plays one of the cases. */
export async function play(cases: Record<string, () => Promise<void>>): Promise<void> {
  const all = Object.entries(cases);
  const [title, run] = all[Math.floor(Math.random() * all.length)] ?? [];
  observe({ case: title ?? '', mistake: null, omission: null });
  await sleep(10);
  await run?.().catch((error: unknown) => {
    if (!(error instanceof Ended)) throw error;
  });
  handlers.clear();
}

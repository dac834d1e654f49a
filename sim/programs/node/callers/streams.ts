/** Keeps the origin of a write in Node's own queues: buffers of streams, pipes and HTTP agents. */
import { Agent, ClientRequest } from 'node:http';
import { Duplex, Readable, Writable } from 'node:stream';
import type { Hooks } from '../held/hooks.ts';
import type { Work } from '../patches/swap.ts';
import { NO_ORIGIN, type Origin, type Tracker } from './tracker.ts';

interface Stream {
  readonly _writableState?: { readonly bufferedRequestCount: number };
}

/** An agent passes a socket to a waiting request in the context of the request before it. */
export function trackAgents(hooks: Hooks, tracker: Tracker): void {
  const origins = new WeakMap<object, Origin>();
  const aroundAdd = (real: Work): Work =>
    function (this: unknown, ...given) {
      origins.set(given[0] as object, tracker.origin('output'));
      return real.apply(this, given);
    };
  const aroundSocket = (real: Work): Work =>
    function (this: unknown, ...given) {
      const origin = origins.get(this as object) ?? tracker.origin('output');
      return tracker.runWithOrigin(origin, () => real.apply(this, given));
    };
  hooks.wrap(Agent.prototype, 'addRequest', aroundAdd);
  hooks.wrap(ClientRequest.prototype, 'onSocket', aroundSocket);
}

export function trackStreams(hooks: Hooks, tracker: Tracker): void {
  const buffers = new WeakMap<Stream, Origin[]>();
  const pipes = new WeakMap<Stream, Origin>();

  const write = (stream: Stream, work: () => unknown): unknown => {
    const result = work();
    const buffer = buffers.get(stream);
    if ((stream._writableState?.bufferedRequestCount ?? 0) <= (buffer?.length ?? 0)) return result;
    const origins = buffer ?? watchBuffer(stream, tracker);
    buffers.set(stream, origins);
    origins.push(tracker.origin('output'));
    return result;
  };
  const aroundWrite = (real: Work): Work =>
    function (this: unknown, ...given) {
      const work = () => write(this as Stream, () => real.apply(this, given));
      const pipe = pipes.get(this as Stream);
      if (pipe === undefined) return work();
      const origin = tracker.origin();
      const isOwnWrite = origin.isInherited === false;
      return isOwnWrite ? work() : tracker.runWithOrigin({ ...pipe, task: origin.task }, work);
    };
  const aroundPipe = (real: Work): Work =>
    function (this: unknown, ...given) {
      const result = real.apply(this, given);
      const target = given[0] as Stream;
      const origin = tracker.origin();
      // A pipe inside a package carries the data of many callers.
      if (origin.isInherited !== false || origin.call?.library !== undefined) return result;
      const isShared = (pipes.get(target) ?? origin).callers[0] !== origin.callers[0];
      pipes.set(target, isShared ? NO_ORIGIN : origin);
      return result;
    };
  for (const { prototype } of [Writable, Duplex]) {
    hooks.wrap(prototype, 'write', aroundWrite);
    hooks.wrap(prototype, 'end', aroundWrite);
  }
  hooks.wrap(Readable.prototype, 'pipe', aroundPipe);
}

/** Returns a queue of origins, from which the stream takes one with each chunk of its buffer. */
function watchBuffer(stream: Stream, tracker: Tracker): Origin[] {
  const queue: Origin[] = [];
  for (const name of ['_write', '_writev']) {
    const real = Reflect.get(stream, name) as Work | null;
    if (typeof real !== 'function') continue;
    const value: Work = (...given) => {
      const work = () => real.apply(stream, given);
      const count = name === '_writev' ? (given[0] as unknown[]).length : 1;
      const parts = queue.splice(0, count);
      if (parts.length === 0) return work();
      // `end` adds its chunk and empties the buffer in one call.
      if (parts.length < count) parts.push(tracker.origin('output'));
      return tracker.runWithOrigin(joined(parts.flatMap((one) => one.parts ?? one)), work);
    };
    Reflect.defineProperty(stream, name, { value, writable: true, configurable: true });
  }
  return queue;
}

function joined(parts: readonly Origin[]): Origin {
  const [first = NO_ORIGIN] = parts;
  const isOneLine = parts.every(({ callers }) => callers[0] === first.callers[0]);
  return { ...(isOneLine ? first : NO_ORIGIN), parts };
}

/**
 * Finds where in its source a program is waiting. Capturing stacks is too slow for a search, so
 * the program is replayed once after the run, with promise hooks on.
 */
import { promiseHooks } from 'node:v8';
import type { Life } from './life.ts';
import { sourcePlace } from './source-places.ts';
import { turn } from './turn.ts';

export interface Wait {
  /** `worker.ts:12` */
  readonly place: string;
  /** When it began, in milliseconds of the program's monotonic clock. */
  readonly since: number;
}

export interface Waits {
  /** Each `await` or `then` of the user's code that has not continued, the latest first. */
  readonly pending: readonly Wait[];
  /** The `await` that continued last, if it did so on the last input. */
  readonly resumed: string | null;
  /** By connection key: where the user's code last connected or wrote. */
  readonly sockets: ReadonlyMap<string, string>;
}

/** The hook's dispatcher and `then` may lie between the hook and the code that awaits. */
const AWAIT_FRAMES = 3;
const SOCKET_FRAMES = 60;

export function findWaits(life: Life): Waits {
  const pending = new Map<Promise<unknown>, Wait>();
  const links = new Map<{ readonly key: string }, string>();
  let since = 0;
  let resumed: string | null = null;
  const onInit = (promise: Promise<unknown>, parent: Promise<unknown> | undefined) => {
    if (parent === undefined || turn.current === null) return;
    const place = placesOfStack(onInit, AWAIT_FRAMES).find((one) => one !== null);
    if (isOwn(place)) pending.set(promise, { place, since });
  };
  const onSocketUse = (link: { readonly key: string }) => {
    const place = placesOfStack(onSocketUse, SOCKET_FRAMES).find(isOwn);
    if (place !== undefined) links.set(link, place);
  };
  const stop = promiseHooks.createHook({
    init: onInit,
    before(promise) {
      resumed = pending.get(promise)?.place ?? resumed;
      pending.delete(promise);
    },
    settled: (promise) => void pending.delete(promise),
  }) as () => void;
  turn.onSocketUse = onSocketUse;
  try {
    life.replay(({ steady }) => {
      since = steady;
      resumed = null;
    });
  } finally {
    turn.onSocketUse = null;
    stop();
  }
  const sockets = new Map([...links].map(([{ key }, place]) => [key, place]));
  // Within one turn the innermost `await` comes first, and it says the most.
  return { pending: [...pending.values()].toSorted((a, b) => b.since - a.since), resumed, sockets };
}

const isOwn = (place: string | null | undefined): place is string =>
  typeof place === 'string' && !place.includes('node_modules/');

/** `worker.ts:12` for each caller of `above`; null for frames of Node and of the simulator. */
function placesOfStack(above: (...given: never[]) => void, depth: number): (string | null)[] {
  const { stackTraceLimit } = Error;
  const prepare = Object.getOwnPropertyDescriptor(Error, 'prepareStackTrace');
  const holder: { stack?: NodeJS.CallSite[] } = {};
  Error.stackTraceLimit = depth;
  const value = (_error: unknown, frames: unknown) => frames;
  Object.defineProperty(Error, 'prepareStackTrace', { value, configurable: true });
  try {
    Error.captureStackTrace(holder, above);
    return (holder.stack ?? []).map((frame) => {
      const [line, column] = [frame.getLineNumber() ?? 1, frame.getColumnNumber() ?? 1];
      return sourcePlace(frame.getFileName() ?? '', line, column)?.replace(/:\d+$/, '') ?? null;
    });
  } finally {
    Error.stackTraceLimit = stackTraceLimit;
    if (prepare === undefined) Reflect.deleteProperty(Error, 'prepareStackTrace');
    else Object.defineProperty(Error, 'prepareStackTrace', prepare);
  }
}

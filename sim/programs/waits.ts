/**
 * Finds where in its source a program is waiting. Capturing stacks is too slow for a search, so
 * the program is replayed once after the run, with promise hooks on.
 */
import { promiseHooks } from 'node:v8';
import type { Life } from './life.ts';
import { sourcePlace } from './source-places.ts';
import { turn } from './turn.ts';

interface Wait {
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

interface Frame {
  readonly place: string;
  /** Identifies the function that the place is in. */
  readonly owner: string;
}

interface Await extends Wait, Frame {
  /** The async function whose result it waits for, if it is one of the user's. */
  readonly callee: string | undefined;
}

/** `before`: waits that began later, in milliseconds, belong to code that still makes progress. */
export function findWaits(life: Life, before: number): Waits {
  const pending = new Map<Promise<unknown>, Await>();
  const results = new WeakMap<Promise<unknown>, string>();
  const links = new Map<{ readonly key: string }, string>();
  let since = 0;
  let resumed: string | null = null;
  const onInit = (promise: Promise<unknown>, parent: Promise<unknown> | undefined) => {
    if (turn.current === null) return;
    const sites = callSites(onInit, AWAIT_FRAMES);
    const frame = sites.map(frameOf).find((one) => one !== null);
    if (!isOwn(frame)) return;
    if (parent !== undefined)
      pending.set(promise, { ...frame, since, callee: results.get(parent) });
    else if (!sites.some((site) => site.getFunctionName() === 'Promise')) {
      results.set(promise, frame.owner);
    }
  };
  const onSocketUse = (link: { readonly key: string }) => {
    const frame = callSites(onSocketUse, SOCKET_FRAMES).map(frameOf).find(isOwn);
    if (frame !== undefined) links.set(link, frame.place);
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
  return { pending: stuckAwaits([...pending.values()], before), resumed, sockets };
}

/** Leaves out recent waits and their callers: `await main()` is old but not stuck. */
function stuckAwaits(all: readonly Await[], before: number): Await[] {
  const alive = new Set(all.filter(({ since }) => since > before));
  // The loop also visits what it adds.
  for (const { owner } of alive) {
    for (const caller of all) if (caller.callee === owner) alive.add(caller);
  }
  // Within one tick the innermost `await` comes first, and it says the most.
  return all.filter((one) => !alive.has(one)).sort((a, b) => b.since - a.since);
}

const isOwn = (frame: Frame | null | undefined): frame is Frame =>
  frame?.place.includes('node_modules/') === false;

/** Null for frames of Node and of the simulator. */
function frameOf(site: NodeJS.CallSite): Frame | null {
  const file = site.getFileName() ?? '';
  const place = sourcePlace(file, site.getLineNumber() ?? 1, site.getColumnNumber() ?? 1);
  const owner = `${file}:${site.getEnclosingLineNumber()}:${site.getEnclosingColumnNumber()}`;
  return place === null ? null : { place: place.replace(/:\d+$/, ''), owner };
}

/** The callers of `above`. */
function callSites(above: (...given: never[]) => void, depth: number): NodeJS.CallSite[] {
  const { stackTraceLimit } = Error;
  const prepare = Object.getOwnPropertyDescriptor(Error, 'prepareStackTrace');
  const holder: { stack?: NodeJS.CallSite[] } = {};
  Error.stackTraceLimit = depth;
  const value = (_error: unknown, frames: unknown) => frames;
  Object.defineProperty(Error, 'prepareStackTrace', { value, configurable: true });
  try {
    Error.captureStackTrace(holder, above);
    return holder.stack ?? [];
  } finally {
    Error.stackTraceLimit = stackTraceLimit;
    if (prepare === undefined) Reflect.deleteProperty(Error, 'prepareStackTrace');
    else Object.defineProperty(Error, 'prepareStackTrace', prepare);
  }
}

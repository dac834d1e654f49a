/**
 * Finds where in its source a program is waiting. Capturing stacks is too slow for a search, so
 * the program is replayed after the run, with promise hooks on.
 */
import { promiseHooks } from 'node:v8';
import type { PendingTimer, Process } from '../machine/index.ts';
import { findSleeps, isRejected } from './sleeps.ts';
import { sourceFrom, sourcePlace } from './source-places.ts';
import { runtime } from './runtime.ts';

interface Wait {
  /** `worker.ts:12` */
  readonly place: string;
  /** `handler`: a `catch`, or the loser of a race, which need never run. */
  readonly kind: 'await' | 'then' | 'handler';
  /** When it began, in milliseconds of the program's monotonic clock. */
  readonly since: number;
}

export interface Waits {
  /**
   * Each `await` or `then` of the user's code that is stuck, the latest first. If there is none,
   * its long sleeps, one of which may be the reason for a hang.
   */
  readonly pending: readonly Wait[];
  /** The source text of the stuck waits of every kind, of which the key of a hang is made. */
  readonly sources: readonly string[];
  /** The same, with the waits for a timer that is still to fire. */
  readonly sourcesWithSleeps: readonly string[];
  /** The outermost `await` that threw the uncaught error of the last input. */
  readonly thrownAt: string | null;
  /** By connection key: where the user's code last connected or wrote. */
  readonly sockets: ReadonlyMap<string, string>;
}

/** The hook's dispatcher, `then` and its wrapper may lie between the hook and the `await`. */
export const AWAIT_FRAMES = 4;
const SOCKET_FRAMES = 60;
const LAST_USES = 3;
/** A line is cut only between words, because a part of a secret could no longer be masked. */
const MOST_WORDS = 12;

export interface Frame {
  readonly place: string;
  /** Identifies the function that the place is in. */
  readonly owner: string;
}

interface Await extends Wait, Frame {
  /** The text of that line, or the place if its file cannot be read. */
  readonly source: string;
  /** The async function whose result it waits for, if it is one of the user's. */
  readonly callee: string | undefined;
  readonly isSleep: boolean;
}

/** The creation of a promise, or a use of a socket. */
interface Mark {
  /** Its position among the marks of a replay. */
  readonly number: number;
  readonly since: number;
  /** Empty unless its stack was captured. */
  readonly sites: readonly NodeJS.CallSite[];
  /** For an `await` or `then`: what it waits for, or null if that has already settled. */
  awaits?: Mark | null;
  /** That promise itself. */
  parent?: Promise<unknown> | undefined;
  /** A timer that is still to fire ends it. */
  isSleep?: boolean;
}

interface Replayed extends Pick<Waits, 'thrownAt' | 'sockets'> {
  readonly awaits: readonly Await[];
}

/** By the last tick of a process. The key of a hang and its story ask about the same ones. */
const replayed = new WeakMap<object, Replayed>();

/** `before`: waits that began later, in milliseconds, belong to code that still makes progress. */
export function findWaits(life: Process, before: number): Waits {
  const known = replayed.get(life.lastTick) ?? replayTwice(life);
  replayed.set(life.lastTick, known);
  const { awaits, thrownAt, sockets } = known;
  const old = stuckAwaits(awaits, ({ since }) => since > before);
  const stuck = stuckAwaits(awaits, ({ since, isSleep }) => since > before || isSleep);
  const isWait = ({ kind }: Wait): boolean => kind !== 'handler';
  return {
    pending: (stuck.some(isWait) ? stuck : old).filter(isWait),
    sources: stuck.map(({ source }) => source),
    sourcesWithSleeps: old.map(({ source }) => source),
    thrownAt,
    sockets,
  };
}

function replayTwice(life: Process): Replayed {
  // Few marks are left at the end. The first replay finds them, the second captures their stacks.
  const first = replay(life, new Set());
  const left = [...first.pending, ...first.throwers, ...[...first.uses.values()].flat()];
  const wanted = left.flatMap(({ number, awaits }) => [number, awaits?.number ?? number]);
  const { pending, throwers, uses } = replay(life, new Set(wanted));
  const sockets = [...uses].flatMap(([{ key }, marks]) => {
    const frame = marks.map(({ sites }) => sites.map(frameOf).find(isOwn)).findLast(isOwn);
    return frame === undefined ? [] : [[key, frame.place] as const];
  });
  return {
    awaits: pending.flatMap(ownAwait),
    thrownAt: throwers.flatMap(ownAwait)[0]?.place ?? null,
    sockets: new Map(sockets),
  };
}

function replay(life: Process, wanted: ReadonlySet<number>) {
  const pending = new Map<Promise<unknown>, Mark>();
  const uses = new Map<{ readonly key: string }, Mark[]>();
  /** For each promise that has settled on this input, the reaction in which it did. */
  const settlers = new Map<unknown, Mark | undefined>();
  let reaction: Mark | undefined;
  let throwers: Mark[] = [];
  let [since, number] = [0, 0];
  const mark = (above: (...given: never[]) => void, depth: number): Mark => {
    const sites = wanted.has(++number) ? callSites(above, depth) : [];
    return { number, since, sites };
  };
  const init = (promise: Promise<unknown>, parent: Promise<unknown> | undefined) => {
    if (runtime.current === null) return;
    const made = mark(init, AWAIT_FRAMES);
    if (parent !== undefined) made.awaits = pending.get(parent) ?? null;
    made.parent = parent;
    pending.set(promise, made);
  };
  const onSocketUse = (link: { readonly key: string }) => {
    const earlier = uses.get(link) ?? [];
    // The first use opened the connection; libraries often write with no caller on the stack.
    const kept = [...earlier.slice(0, 1), ...earlier.slice(1).slice(-LAST_USES)];
    uses.set(link, [...kept, mark(onSocketUse, SOCKET_FRAMES)]);
  };
  const stop = promiseHooks.createHook({
    init,
    before(promise) {
      reaction = pending.get(promise);
      pending.delete(promise);
    },
    after: () => void (reaction = undefined),
    settled(promise) {
      settlers.set(promise, reaction);
      pending.delete(promise);
    },
  }) as () => void;
  runtime.onSocketUse = onSocketUse;
  runtime.onUncaught = (promise) => {
    throwers = throwersFrom(promise === undefined ? reaction : settlers.get(promise), settlers);
  };
  const beforeInput = ({ steady }: { readonly steady: number }): void => {
    since = steady;
    throwers = [];
    settlers.clear();
  };
  let left: Mark[] = [];
  const atEnd = (timers: readonly PendingTimer[]): void => {
    // What the timers do is no part of the run.
    runtime.onSocketUse = null;
    runtime.onUncaught = null;
    left = [...pending.values()];
    if (wanted.size > 0) for (const sleep of findSleeps(timers, pending)) sleep.isSleep = true;
  };
  try {
    life.replay?.(beforeInput, atEnd);
  } finally {
    runtime.onSocketUse = null;
    runtime.onUncaught = null;
    stop();
  }
  return { pending: left, throwers, uses };
}

/** The reactions through which a rejection has passed, beginning with the last and outermost. */
export function throwersFrom<Reaction extends Pick<Mark, 'parent'>>(
  last: Reaction | undefined,
  settlers: { get(promise: object): Reaction | undefined },
): Reaction[] {
  const throwers: Reaction[] = [];
  let step = last;
  // The promise around an awaited thenable has the async function's as its parent: a cycle.
  while (step?.parent !== undefined && isRejected(step.parent) && !throwers.includes(step)) {
    throwers.push(step);
    step = settlers.get(step.parent);
  }
  return throwers;
}

/** The methods of `Promise` lie between the hook and the program's frame. */
function kindOf(sites: readonly NodeJS.CallSite[]): Wait['kind'] {
  const caller = sites.findIndex((site) => frameOf(site) !== null);
  const methods = sites.slice(0, caller).map((site) => site.getFunctionName() ?? '');
  if (methods.some((name) => /^(?:catch|race|any)$/.test(name))) return 'handler';
  return methods.includes('then') ? 'then' : 'await';
}

/** The mark as an `await` of the user's code, if it is one. */
function ownAwait({ sites, since, awaits, isSleep = false }: Mark): Await[] {
  const frame = firstFrame(sites);
  if (awaits === undefined || !isOwn(frame)) return [];
  // `new Promise` makes a promise that is not the result of the function around it.
  const isResult =
    awaits !== null &&
    awaits.awaits === undefined &&
    !awaits.sites.some((site) => site.getFunctionName() === 'Promise');
  const callee = isResult ? firstFrame(awaits.sites)?.owner : undefined;
  const source = firstSource(sites) ?? frame.place;
  return [{ ...frame, source, since, callee, isSleep, kind: kindOf(sites) }];
}

/** The text of the first line that is in a program's file, as a key quotes it. */
export function firstSource(sites: readonly NodeJS.CallSite[]): string | undefined {
  const site = sites.find((one) => frameOf(one) !== null);
  if (site === undefined) return undefined;
  const file = site.getFileName() ?? '';
  const text = sourceFrom(file, site.getLineNumber() ?? 1, site.getColumnNumber() ?? 1, 'line');
  // Neither a comment nor the style of quotes and semicolons should change the key of a hang.
  const [code] = text?.split(/\n|\s\/\//, 1) ?? [];
  return code?.replaceAll('"', "'").replaceAll(';', '').trim().split(/\s+/, MOST_WORDS).join(' ');
}

const firstFrame = (sites: readonly NodeJS.CallSite[]): Frame | undefined =>
  sites.map(frameOf).find((frame) => frame !== null);

/** Removes the waits that will end, and their callers: `await main()` is old but not stuck. */
function stuckAwaits(all: readonly Await[], willEnd: (wait: Await) => boolean): Await[] {
  const alive = new Set(all.filter(willEnd));
  // The loop also visits what it adds.
  for (const { owner } of alive) {
    for (const caller of all) if (caller.callee === owner) alive.add(caller);
  }
  // Within one tick the innermost `await` comes first, and it is the most informative.
  return all.filter((one) => !alive.has(one)).sort((a, b) => b.since - a.since);
}

export const isOwn = (frame: Frame | null | undefined): frame is Frame =>
  frame?.place.includes('node_modules/') === false;

/** Null for frames of Node and of the simulator. */
export function frameOf(site: NodeJS.CallSite): Frame | null {
  const file = site.getFileName() ?? '';
  const place = sourcePlace(file, site.getLineNumber() ?? 1, site.getColumnNumber() ?? 1);
  if (place === null) return null;
  const owner = `${file}:${site.getEnclosingLineNumber()}:${site.getEnclosingColumnNumber()}`;
  return { place: place.replace(/:\d+$/, ''), owner };
}

/** The callers of `above`. */
export function callSites(above: (...given: never[]) => void, depth: number): NodeJS.CallSite[] {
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

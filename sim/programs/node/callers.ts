/**
 * Finds the lines of the user's code that made a program's requests. Libraries rarely write to a
 * socket with their caller on the stack, so a replay tracks the caller through promises and
 * callbacks.
 */
import { promiseHooks } from 'node:v8';
import type { Call } from './inside/timer-queue.ts';
import type { Process } from '../machine/index.ts';
import { runtime } from './runtime.ts';
import { callSites, frameOf, isOwn } from './waits.ts';

/** Places such as `worker.ts:12`, the innermost first; empty: no code of the user is involved. */
type Callers = readonly string[];

export interface Origin {
  readonly callers: Callers;
  /** The number of the input with which this chain of promises and timers began; -1: unknown. */
  readonly task: number;
}

/** What a program did with one input. */
export interface InputCallers {
  /** For each write to a socket, its connection key and its origin. */
  readonly writes: (Origin & { readonly key: string })[];
  /** The origins of the promises that the input settled directly, as a driver does with a reply. */
  readonly settled: Origin[];
}

const FRAMES = 30;
/** Each stack costs about 50 µs. Later requests have no place. */
const MOST_STACKS = 40_000;
const NONE: Origin = { callers: [], task: -1 };

/** Returns one entry for each input of the incarnation, in order. */
export function findCallers(life: Process): InputCallers[] {
  const inputs: InputCallers[] = [];
  const origins = new WeakMap<Promise<unknown>, Origin>();
  /** The origin of the promise reaction, `nextTick` callback or timer that is running. */
  let context = NONE;
  let isDirect = true;
  let stacks = 0;
  let bound: unknown = null;

  const origin = (above: (...given: never[]) => void): Origin => {
    const task = context.task < 0 ? inputs.length - 1 : context.task;
    if (++stacks > MOST_STACKS) return { callers: [], task };
    const callers: string[] = [];
    for (const site of callSites(above, FRAMES)) {
      // A pool that gets a connection back runs the next caller's request on this stack.
      if (callers.length === 0 && /^_?release$/.test(site.getFunctionName() ?? '')) return NONE;
      // The call that started this work is more informative than an outer `await`.
      if (callers.length === 0 && context.callers.length > 0 && site.isAsync()) break;
      const frame = frameOf(site);
      if (isOwn(frame)) callers.push(frame.place);
    }
    return { callers: callers.length > 0 ? callers : context.callers, task };
  };
  const withContext = (call: Call, type?: string): Call => {
    const made = origin(withContext);
    // What a socket receives is new work, even if a request opened it.
    const kept = type === 'TCPWRAP' ? { ...made, task: -1 } : made;
    return (...given) => {
      context = kept;
      try {
        return call(...given);
      } finally {
        context = NONE;
      }
    };
  };
  const init = (promise: Promise<unknown>) => {
    const it = runtime.current;
    if (it === null) return;
    origins.set(promise, origin(init));
    if (it.bound === bound) return;
    const inner = it.bound.bind(it);
    bound = it.bound = (call, ...rest) => inner(withContext(call, rest[0]), ...rest);
  };
  const onSocketUse = ({ key }: { readonly key: string }) => {
    inputs.at(-1)?.writes.push({ key, ...origin(onSocketUse) });
  };
  const stop = promiseHooks.createHook({
    init,
    before(promise) {
      context = origins.get(promise) ?? NONE;
      isDirect = false;
    },
    after: () => void (context = NONE),
    settled(promise) {
      const known = origins.get(promise);
      if (isDirect && known !== undefined) inputs.at(-1)?.settled.push(known);
    },
  }) as () => void;
  runtime.onSocketUse = onSocketUse;
  try {
    life.replay?.(() => {
      inputs.push({ writes: [], settled: [] });
      isDirect = true;
    });
  } finally {
    runtime.onSocketUse = null;
    stop();
  }
  return inputs;
}

/** node:timers/promises on the program's simulated timers. */
import { promisify } from 'node:util';
import type { Immediate, Timer } from '../timer-queue.ts';
import { clearImmediate, clearTimeout, setImmediate, setInterval, setTimeout } from '../timers.ts';
import { expectSignal, expectType } from '../wrong-argument.ts';
import { aborted, addAbortListener } from './events.ts';

interface Options {
  readonly signal?: AbortSignal;
  readonly ref?: boolean;
}

/** Sets a timer that the abort signal clears. Returns a function that also clears it. */
function start(options: Options, set: () => Timer | Immediate, onAbort: (error: Error) => void) {
  expectType('options', 'object', options);
  const { signal, ref = true } = options;
  expectSignal('options.signal', signal);
  expectType('options.ref', 'boolean', ref);
  if (signal?.aborted === true) throw aborted(signal);
  const timer = set();
  if (!ref) timer.unref();
  const stop = (): void => {
    clearTimeout(timer);
    clearImmediate(timer);
    listening?.[Symbol.dispose]();
  };
  const abort = () => {
    stop();
    onAbort(aborted(signal));
  };
  const listening = signal && (addAbortListener(signal, abort) as Disposable);
  return stop;
}

function wait<Value>(
  set: (done: () => void) => Timer | Immediate,
  value: Value,
  options: Options = {},
): Promise<Value> {
  return new Promise((resolve, reject) => {
    const done = () => {
      stop();
      resolve(value);
    };
    const stop = start(options, () => set(done), reject);
  });
}

function delayOf(ms: number = 1): number {
  expectType('delay', 'number', ms);
  return ms;
}

const sleep = <Value>(ms?: number, value?: Value, options?: Options) =>
  wait((done) => setTimeout(done, delayOf(ms)), value, options);
const soon = <Value>(value?: Value, options?: Options) => wait(setImmediate, value, options);

/** The interval does not wait for its consumer. Missed iterations are delivered at once. */
async function* beats<Value>(ms?: number, value?: Value, options: Options = {}) {
  let missed = 0;
  let wake: (() => void) | undefined;
  const beat = () => {
    missed++;
    wake?.();
  };
  const stop = start(
    options,
    () => setInterval(beat, delayOf(ms)),
    () => wake?.(),
  );
  try {
    while (options.signal?.aborted !== true) {
      if (missed === 0) await new Promise<void>((resolve) => void (wake = resolve));
      for (; missed > 0; missed--) yield value;
    }
    throw aborted(options.signal);
  } finally {
    stop();
  }
}

// `promisify(setTimeout)` is a common way to write `sleep`.
Object.defineProperty(setTimeout, promisify.custom, { value: sleep });
Object.defineProperty(setImmediate, promisify.custom, { value: soon });

export const timerPromises = {
  setTimeout: sleep,
  setImmediate: soon,
  setInterval: beats,
  scheduler: {
    wait: (ms: number, options?: Options) => sleep(ms, undefined, options),
    yield: () => soon(),
  },
};

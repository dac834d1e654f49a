/**
 * Each function of `fs` is written once, as a generator that checks its arguments and then yields
 * before each system call. The synchronous, callback and promise forms run it in different ways.
 */
import { running } from '../../runtime.ts';
import { drawFileDelay, waitForWork } from '../modules/thread-pool.ts';
import { setImmediate } from '../timers.ts';
import { expectFunction } from '../wrong-argument.ts';
import { checkSignal } from './errors.ts';
import { onPool } from './failpoints.ts';
import { pathBehind, sync } from './files.ts';

type Step =
  /** The name of the system call that comes next. */
  | string
  | { readonly sync: number; readonly syscall: string }
  /** The asynchronous forms give the program a turn in which it can abort the call. */
  | { readonly signal: AbortSignal }
  /** The program's own code. The asynchronous forms await its result. */
  | { readonly call: () => unknown };

export type Steps<Result = void> = Generator<Step, Result, unknown>;
export type Call = (...given: unknown[]) => Steps<unknown>;
type Done = (error: unknown, value?: unknown) => void;

export function runNow<Result>(steps: Steps<Result>): Result {
  let next = steps.next();
  while (next.done !== true) {
    const step = next.value;
    let value: unknown;
    try {
      if (typeof step === 'object' && !('signal' in step)) {
        value = 'call' in step ? step.call() : sync(step.sync, step.syscall, null);
      }
    } catch (error) {
      next = steps.throw(error);
      continue;
    }
    next = steps.next(value);
  }
  return next.value;
}

type Progress = IteratorResult<Step, unknown> | { readonly error: unknown };

function attempt(work: () => Progress): Progress {
  try {
    return work();
  } catch (error) {
    return { error };
  }
}

/** Throws if the arguments are invalid. Otherwise `done` is always called asynchronously. */
export function runLater(name: string, subject: unknown, steps: Steps<unknown>, done: Done): void {
  const it = running();
  const work = { stallMs: 0 };
  const resume = (value?: unknown) => attempt(() => onPool(work, () => steps.next(value)));
  const reject = (error: unknown) => attempt(() => steps.throw(error));
  const first = steps.next();
  const path = typeof subject === 'number' ? pathBehind(subject) : String(subject);

  /**
   * `hasWaited`: the last step has just completed in its own event, so `done` can be called now.
   */
  const proceed = (from: Progress, hasWaited: boolean): void => {
    let progress = from;
    for (let isFresh = hasWaited; ; isFresh = false) {
      if (work.stallMs > 0) {
        const stalled = progress;
        waitForWork(work.stallMs, () => proceed(stalled, true));
        work.stallMs = 0;
        return;
      }
      if ('error' in progress || progress.done === true) {
        const result = 'error' in progress ? [progress.error] : [null, progress.value];
        if (isFresh) done(...(result as [unknown]));
        else setImmediate(done, ...result);
        return;
      }
      const step = progress.value;
      const pending = typeof step === 'string' ? systemCall(step) : otherStep(step);
      if (pending === null) return;
      progress = pending;
    }
  };
  /** Returns null if the call is delayed. `proceed` is then called when it completes. */
  const systemCall = (syscall: string): Progress | null => {
    const delay = drawFileDelay(
      `${syscall === name ? '' : `the ${syscall} in `}${name} of ${path}`,
    );
    if (delay === null) return resume();
    const early = delay.isEarly ? resume() : null;
    delay.wait(() => proceed(early ?? resume(), true));
    return null;
  };
  const otherStep = (step: Exclude<Step, string>): Progress | null => {
    try {
      if ('signal' in step) {
        setImmediate(() => {
          try {
            checkSignal(step.signal);
          } catch (error) {
            return proceed(reject(error), true);
          }
          return proceed(resume(), true);
        });
      } else if ('call' in step) {
        Promise.resolve(step.call()).then(
          (value) => proceed(resume(value), false),
          (error: unknown) => proceed(reject(error), false),
        );
      } else {
        const goOn = it.bound(() => proceed(resume(), true));
        // What follows the sync has to wait for its stall.
        const synced = () => {
          if (work.stallMs === 0) goOn();
          else waitForWork(work.stallMs, goOn);
          work.stallMs = 0;
        };
        onPool(work, () => sync(step.sync, step.syscall, synced));
      }
      return null;
    } catch (error) {
      return reject(error);
    }
  };
  proceed(first, false);
}

type Work = (...given: unknown[]) => unknown;

export const synchronous =
  (call: Call): Work =>
  (...given) =>
    runNow(call(...given));

export const withCallback =
  (name: string, call: Call): Work =>
  (...given) => {
    const last = given.findLastIndex((one) => one !== undefined);
    const callback = given[last] as Done;
    // Node reports errors in the other arguments before it reports a missing callback.
    if (typeof callback !== 'function') call(...given).next();
    expectFunction('cb', given[last]);
    runLater(name, given[0], call(...given.slice(0, last)), (error, value) => {
      if (error !== null || value === undefined) callback(error);
      else callback(null, value);
    });
  };

export const withPromise =
  (name: string, call: Call) =>
  (...given: unknown[]): Promise<unknown> =>
    new Promise((resolve, reject) => {
      runLater(name, given[0], call(...given), (error, value) => {
        if (error === null) resolve(value);
        else reject(error);
      });
    });

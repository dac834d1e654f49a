/**
 * What Node's modules answer with promises of their own. Those belong to the host, and stand still
 * until the whole run is over; so the calls are written anew, and all others are refused.
 */
import assert from 'node:assert';
import { webPart } from '../modules/web.ts';
import { refusal } from '../refusal.ts';
import { clearTimeout, setTimeout } from '../timers.ts';
import { expectInteger } from '../wrong-argument.ts';

export { consumers } from './consumers.ts';
export { addAbortListener, once, on, whenAborted } from './events.ts';
export { addAbortSignal, chunks, compose, duplexFrom, finished, from } from './streams.ts';
export { operators, pipeline, streamPromises } from './streams.ts';
export { promisify } from './promisify.ts';
export { timerPromises } from './timers.ts';

/** Marks a promise of the host that a program awaited, and the error that this throws. */
export const HOST_PROMISE = Symbol('a promise of the host');

/** `then` of the host's promises, while a program runs. */
export function refuseThen(this: object): never {
  // oxlint-disable-next-line oxc/no-this-in-exported-function -- it becomes a method.
  Object.assign(this, { [HOST_PROMISE]: true });
  const sentence =
    'Node itself made this promise, and it cannot settle inside a simulation: ' +
    'use the form with a callback, or the synchronous one';
  throw Object.assign(refusal(sentence), { [HOST_PROMISE]: true });
}

/** AbortSignal.timeout by the program's clock. */
export function abortAfter(ms: number): AbortSignal {
  expectInteger('delay', ms, 0, 2 ** 32 - 1);
  const controller = new AbortController();
  const reason = new DOMException('The operation was aborted due to timeout', 'TimeoutError');
  const timer = setTimeout(() => controller.abort(reason), ms);
  timer.unref();
  controller.signal.addEventListener('abort', () => clearTimeout(timer), { once: true });
  return controller.signal;
}

type Settling = Promise<unknown> | (() => unknown);

async function failureOf(what: Settling): Promise<{ readonly error: unknown } | null> {
  // An error that the function throws at once is no rejection.
  const promise = typeof what === 'function' ? what() : what;
  try {
    await promise;
  } catch (error) {
    return { error };
  }
  return null;
}

/** The same check of a rejection speaks of one. */
function ofRejections(check: () => void): void {
  try {
    check();
  } catch (error) {
    if (error instanceof assert.AssertionError) {
      error.message = error.message.replace(
        /^(Missing expected|Got unwanted) exception/,
        '$1 rejection',
      );
    }
    throw error;
  }
}

/** Of node:assert, what answers with promises. */
export const assertions = {
  async rejects(what: Settling, ...how: [RegExp]): Promise<void> {
    const failure = await failureOf(what);
    ofRejections(() =>
      assert.throws(
        () => {
          if (failure !== null) throw failure.error;
        },
        ...how,
      ),
    );
  },
  async doesNotReject(what: Settling, ...how: [RegExp]): Promise<void> {
    const failure = await failureOf(what);
    ofRejections(() =>
      assert.doesNotThrow(
        () => {
          if (failure !== null) throw failure.error;
        },
        ...how,
      ),
    );
  },
};

/** Between streams of Node and of the web. */
export const toWeb = (...given: [never]): unknown => webPart('streams').toWeb(...given);
export const fromWeb = (...given: [never]): unknown => webPart('streams').fromWeb(...given);
export const writableToWeb = (...given: [never]): unknown =>
  webPart('streams').writableToWeb(...given);
export const writableFromWeb = (...given: [never]): unknown =>
  webPart('streams').writableFromWeb(...given);
export const duplexToWeb = (...given: [never]): unknown => webPart('streams').duplexToWeb(...given);
export const duplexFromWeb = (...given: [never]): unknown =>
  webPart('streams').duplexFromWeb(...given);

/**
 * Replacements for Node's functions that return promises. Node's promises belong to the host's
 * realm, so they would not settle until the run is over. Awaiting one that has no replacement
 * throws.
 */
import assert from 'node:assert';
import { webPart } from '../modules/web.ts';
import { refusal } from '../refusal.ts';
import { clearTimeout, setTimeout } from '../timers.ts';
import { expectInteger } from '../wrong-argument.ts';

export { consumers } from './consumers.ts';
export { addAbortListener, once, on, whenAborted } from './events.ts';
export { addAbortSignal, chunks, compose, duplexFrom, finished, from } from './streams.ts';
export { disposeStream, operators, pipeline, streamPromises } from './streams.ts';
export { promisify } from './promisify.ts';
export { timerPromises } from './timers.ts';

/** Marks a promise of the host that a program awaited, and the error that this throws. */
export const HOST_PROMISE = Symbol('a promise of the host');

/** Replaces `then` of the host's promises while a program runs. */
export function refuseThen(this: object): never {
  // oxlint-disable-next-line oxc/no-this-in-exported-function -- it becomes a method.
  Object.assign(this, { [HOST_PROMISE]: true });
  const sentence =
    'Node itself made this promise, and it cannot settle inside a simulation: ' +
    'use the form with a callback, or the synchronous one';
  throw Object.assign(refusal(sentence), { [HOST_PROMISE]: true });
}

/** AbortSignal.timeout on the program's clock. */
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
  // An error that the function throws synchronously is not a rejection.
  const promise = typeof what === 'function' ? what() : what;
  try {
    await promise;
  } catch (error) {
    return { error };
  }
  return null;
}

/** Runs an assertion about exceptions, and rewords its error to refer to rejections. */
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

/** The functions of node:assert that return promises. */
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

/** Conversions between Node streams and web streams. */
export const toWeb = (...given: [never]): unknown => webPart('streams').toWeb(...given);
export const fromWeb = (...given: [never]): unknown => webPart('streams').fromWeb(...given);
export const writableToWeb = (...given: [never]): unknown =>
  webPart('streams').writableToWeb(...given);
export const writableFromWeb = (...given: [never]): unknown =>
  webPart('streams').writableFromWeb(...given);
export const duplexToWeb = (...given: [never]): unknown => webPart('streams').duplexToWeb(...given);
export const duplexFromWeb = (...given: [never]): unknown =>
  webPart('streams').duplexFromWeb(...given);

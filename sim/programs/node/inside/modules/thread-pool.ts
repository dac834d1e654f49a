/** Work that Node runs on its thread pool (files, crypto, zlib, DNS) takes a random time. */
import { running } from '../../runtime.ts';
import { setImmediate } from '../timers.ts';

/** The duration of each kind of work, relative to a system call. */
export const cost = { systemCall: 1, lookup: 4, keyDerivation: 20 } as const;

/** The longest system call under `slow_storage`. Writing a file takes three. */
const SLOW_CALL_MS = 200;

export interface Delay {
  /** Whether the work takes effect at the start of the delay, and not at its end. */
  readonly isEarly: boolean;
  /** Calls `done` in a separate event, and keeps the process alive until then. */
  wait(done: () => void): void;
}

/** Chooses the delay for one piece of work. Returns null for no delay, as on a mild machine. */
function drawDelay(what: string, factor: number = cost.systemCall): Delay | null {
  const it = running();
  const occasion = it.harsh.occasion('async_delays');
  if (occasion === null) return null;
  // Most work takes up to a millisecond, and some waits for a busy thread or device.
  const isSlow = occasion.draw(16) === 0;
  const ms = ((5 + occasion.draw(96)) * (isSlow ? Math.max(10, 2 * factor) : factor)) / 100;
  occasion.report(`${what} took ${ms} ms`);
  return {
    isEarly: occasion.draw(2) === 0,
    wait: (done) => waitForWork(ms, done),
  };
}

/** Like `drawDelay`, for a system call on a file. */
export function drawFileDelay(what: string): Delay | null {
  const { harsh, isStorageSlow, startOptions } = running();
  // The whole request to a simulated service is slow, so its files need not be.
  const mayBeSlow = isStorageSlow === true && startOptions.isStandIn !== true;
  const occasion = mayBeSlow ? harsh.occasion('slow_storage') : null;
  if (occasion === null) return drawDelay(what);
  const ms = 1 + occasion.draw(SLOW_CALL_MS);
  occasion.report(`${what} takes ${ms} ms`);
  return { isEarly: occasion.draw(2) === 0, wait: (done) => waitForWork(ms, done) };
}

export function waitForWork(ms: number, done: () => void): void {
  const [it, work] = [running(), { holds: true }];
  it.holding.add(work);
  it.timers.soon(() => {
    it.holding.delete(work);
    done();
  }, ms);
}

/** Delays only the completion. For work whose result does not depend on when it is done. */
export function afterWork(what: string, done: () => void, factor?: number): void {
  const it = running();
  const { deferWork } = it.startOptions;
  if (deferWork !== undefined) return deferWork(what, it.bound(done));
  const delay = drawDelay(what, factor);
  if (delay === null) setImmediate(done);
  else delay.wait(done);
}

/** The promise form of `afterWork`. The work is done now, and an error rejects the promise. */
export function promisedWork<Result>(
  what: string,
  work: () => Result,
  factor?: number,
): Promise<Result> {
  return new Promise((resolve, reject) => {
    try {
      const result = work();
      afterWork(what, () => resolve(result), factor);
    } catch (error) {
      afterWork(what, () => reject(error), factor);
    }
  });
}

/** `Ahead` never waits for a worker, so a short test would end before one has loaded. */
import { vi } from 'vitest';
import { Ahead } from '../../sim/support/threads/index.ts';

const PATIENCE_MS = 100_000;

/** Makes each task wait once, until its workers have this many results. */
export function waitForWorkers(results: number): void {
  const { resultOf } = Object.getOwnPropertyDescriptors(Ahead.prototype);
  const waited = new Set<object>();
  vi.spyOn(Ahead.prototype, 'resultOf').mockImplementation(function (
    this: Ahead<unknown, unknown>,
    index,
  ) {
    const until = performance.now() + PATIENCE_MS;
    while (this.workers > 0 && !waited.has(this)) {
      resultOf.value?.call(this, index);
      if (this['ready'].size >= results) waited.add(this);
      if (performance.now() > until) throw new Error('the workers do not answer');
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 10);
    }
    return resultOf.value?.call(this, index);
  });
}

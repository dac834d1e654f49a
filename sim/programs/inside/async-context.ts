/**
 * AsyncLocalStorage: promises carry their context by themselves; ticks, timers and immediates of
 * ours do once a program has asked for one, for it costs each of them an object.
 */
import hooks from 'node:async_hooks';
import { running } from '../turn.ts';
import type { Call } from './timer-queue.ts';

function bindCalls(): void {
  running().bound = (call: Call): Call => {
    const resource = new hooks.AsyncResource('SIMULATED');
    return (...given) => resource.runInAsyncScope(call, null, ...given);
  };
}

class AsyncLocalStorage<Store> extends hooks.AsyncLocalStorage<Store> {
  constructor(...given: []) {
    super(...given);
    // Node tells each storage of every new promise, for as long as it is enabled.
    running().own.releases.push(() => this.disable());
  }
  override run<Result, Given extends unknown[]>(
    store: Store,
    call: (...given: Given) => Result,
    ...given: Given
  ): Result {
    bindCalls();
    return super.run(store, call, ...given);
  }
  override enterWith(store: Store): void {
    bindCalls();
    super.enterWith(store);
  }
}

export const asyncHooksModule = { ...hooks, AsyncLocalStorage };

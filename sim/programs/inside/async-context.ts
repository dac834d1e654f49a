/**
 * node:async_hooks. Promises carry their context by themselves; our ticks, timers and sockets do
 * once a program has asked for one, because it costs each of them an object. Node's hooks serve the
 * whole process, so a program's hooks hear only that program, and end with it.
 */
import hooks, { type HookCallbacks } from 'node:async_hooks';
import { running, turn } from '../turn.ts';
import { perProcess } from './overlay.ts';
import type { Running } from './running.ts';
import type { Call } from './timer-queue.ts';
import { setImmediate } from './timers.ts';

/** What one process knows of async resources. */
class Tracker {
  /** The host's ids depend on what ran before, so each process counts for itself. */
  readonly ids = new Map<number, number>();
  /** Set once the program looks at ids. */
  isCounting = false;
  readonly storages = new Set<object>();
  readonly enabled = new Set<HookCallbacks>();
  readonly topResource = {};
  /** Sets a callback aside as if it had no context. */
  readonly unbound: Running['bound'];

  constructor(it: Running) {
    this.unbound = it.bound.bind(it);
    it.bound = (call, type = 'SIMULATED'): Call => {
      const resource = new hooks.AsyncResource(type);
      if (this.isCounting) this.idOf(resource.asyncId());
      // Handlers of `uncaughtException` see the context of the error.
      const guarded = guard(it, call);
      return (...given) => resource.runInAsyncScope(guarded, null, ...given);
    };
  }
  idOf(hostId: number): number {
    if (!this.ids.has(hostId)) this.ids.set(hostId, this.ids.size + 2);
    return this.ids.get(hostId) as number;
  }
}
const tracker = (): Tracker => perProcess('async_hooks', () => new Tracker(running()));
const counting = (): Tracker => Object.assign(tracker(), { isCounting: true });

function guard(it: Running, call: Call): Call {
  return (...given) => {
    try {
      return call(...given);
    } catch (error) {
      return it.fail(error);
    }
  };
}

/** A hook that hears only the current program. An error in it ends that program, not the host. */
export function ownHook(hook: (...given: never[]) => unknown): Call {
  const it = running();
  it.own.changes++;
  const guarded = guard(it, hook as Call);
  return (...given) => (turn.current === it && it.end === null ? guarded(...given) : undefined);
}

/** The number of processes that use a storage: a shared package has one for all of them. */
const users = new WeakMap<object, number>();

function use(storage: hooks.AsyncLocalStorage<unknown>): void {
  const { storages } = tracker();
  if (storages.has(storage)) return;
  storages.add(storage);
  const count = (step: number) => users.set(storage, (users.get(storage) ?? 0) + step).get(storage);
  count(1);
  // Node tells each storage of every new promise, for as long as it is enabled.
  running().own.releases.push(() => {
    if (count(-1) === 0) storage.disable();
  });
}

class AsyncLocalStorage<Store> extends hooks.AsyncLocalStorage<Store> {
  override run<Result, Given extends unknown[]>(
    store: Store,
    call: (...given: Given) => Result,
    ...given: Given
  ): Result {
    use(this);
    return super.run(store, call, ...given);
  }
  override enterWith(store: Store): void {
    use(this);
    // Outside a bound callback this changes the host's resource, which all later turns share.
    const it = running();
    const { bound } = it;
    it.bound = tracker().unbound;
    it.nextTick(() => super.enterWith(undefined as Store), []);
    it.bound = bound;
    super.enterWith(store);
  }
}

class AsyncResource extends hooks.AsyncResource {
  override asyncId(): number {
    return counting().idOf(super.asyncId());
  }
  override triggerAsyncId(): number {
    return tracker().ids.get(super.triggerAsyncId()) ?? 1;
  }
  /** Other resources are destroyed by the garbage collector, which a program never sees at work. */
  override emitDestroy(): this {
    const known = running().own.modules.get('async_hooks') as Tracker | undefined;
    for (const { destroy } of known?.enabled ?? []) {
      if (destroy !== undefined) setImmediate(destroy as Call, this.asyncId());
    }
    return this;
  }
}

function createHook(callbacks: HookCallbacks): hooks.AsyncHook {
  // Checks the callbacks.
  hooks.createHook(callbacks);
  const known = counting();
  const relay = (name: 'before' | 'after' | 'promiseResolve') =>
    ownHook((hostId: number) => {
      const id = known.ids.get(hostId);
      if (id !== undefined) callbacks[name]?.(id);
    });
  const real = hooks.createHook({
    init: ownHook((id: number, type: string, trigger: number, resource: object) => {
      const ownId = known.idOf(id);
      callbacks.init?.(ownId, type, known.ids.get(trigger) ?? 1, resource);
    }),
    before: relay('before'),
    after: relay('after'),
    promiseResolve: relay('promiseResolve'),
  });
  running().own.releases.push(() => real.disable());
  const hook: hooks.AsyncHook = {
    enable() {
      real.enable();
      known.enabled.add(callbacks);
      return hook;
    },
    disable() {
      real.disable();
      known.enabled.delete(callbacks);
      return hook;
    },
  };
  return hook;
}

export const asyncHooksModule = {
  ...hooks,
  AsyncLocalStorage,
  AsyncResource,
  createHook,
  executionAsyncId: () => counting().ids.get(hooks.executionAsyncId()) ?? 1,
  triggerAsyncId() {
    const { ids } = counting();
    return ids.has(hooks.executionAsyncId()) ? (ids.get(hooks.triggerAsyncId()) ?? 1) : 0;
  },
  executionAsyncResource() {
    const { ids, topResource } = counting();
    return ids.has(hooks.executionAsyncId()) ? hooks.executionAsyncResource() : topResource;
  },
};

/**
 * node:async_hooks. Promises carry their context by themselves; our ticks, timers and sockets do
 * once a program has asked for one, because it costs each of them an object. Node's hooks serve the
 * whole process, so a program's hooks hear only that program, and end with it.
 */
import hooks, { type HookCallbacks } from 'node:async_hooks';
import { running, runtime } from '../runtime.ts';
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
  usesCarrier = false;
  /** The storages that it has disabled and not used since. */
  disabled: Set<object> | undefined;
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
  return (...given) => (runtime.current === it && it.end === null ? guarded(...given) : undefined);
}

type Stores = ReadonlyMap<object, unknown>;

/**
 * Node tells each enabled storage of every new promise, and hundreds of processes may be alive. So
 * one real storage carries the stores of all.
 */
const carrier = new hooks.AsyncLocalStorage<Stores | undefined>();
let users = 0;

function useCarrier(): void {
  const known = tracker();
  if (known.usesCarrier) return;
  known.usesCarrier = true;
  users++;
  running().own.releases.push(() => {
    if (--users === 0) carrier.disable();
  });
}

class AsyncLocalStorage<Store> {
  static readonly bind = hooks.AsyncLocalStorage.bind.bind(hooks.AsyncLocalStorage);
  static readonly snapshot = hooks.AsyncLocalStorage.snapshot.bind(hooks.AsyncLocalStorage);

  getStore(): Store | undefined {
    const isDisabled = disabled()?.has(this) === true;
    return isDisabled ? undefined : (carrier.getStore()?.get(this) as Store | undefined);
  }
  run(store: Store, call: Call, ...given: unknown[]): unknown {
    const outer = carrier.getStore();
    const inner = withStore(this, store);
    let last: Stores | undefined;
    try {
      return carrier.run(inner, () => {
        try {
          return call(...given);
        } finally {
          last = carrier.getStore();
        }
      });
    } finally {
      // The call has entered the store of another storage, which outlasts this run.
      if (last !== inner) enter(new Map(last).set(this, outer?.get(this)));
    }
  }
  exit(call: Call, ...given: unknown[]): unknown {
    return this.run(undefined as Store, call, ...given);
  }
  enterWith(store: Store): void {
    enter(withStore(this, store));
  }
  disable(): void {
    (tracker().disabled ??= new Set()).add(this);
  }
}

const disabled = () =>
  (runtime.current?.own.modules.get('async_hooks') as Tracker | undefined)?.disabled;

function withStore(storage: object, store: unknown): Stores {
  useCarrier();
  disabled()?.delete(storage);
  return new Map(carrier.getStore()).set(storage, store);
}

function enter(stores: Stores): void {
  // Outside a bound callback this changes the host's resource, which all later turns share.
  const it = running();
  const { bound } = it;
  it.bound = tracker().unbound;
  it.nextTick(() => carrier.enterWith(undefined), []);
  it.bound = bound;
  carrier.enterWith(stores);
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

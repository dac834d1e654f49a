/**
 * node:async_hooks. Promises propagate their async context natively. Simulated nextTick callbacks,
 * timers and sockets do so only after a program first uses a context, because it costs each of them
 * an object. Node's hooks are global to the real process, so a program's hooks are filtered to that
 * program and removed when it ends.
 */
import hooks, { type HookCallbacks } from 'node:async_hooks';
import { running, runtime } from '../runtime.ts';
import { perProcess } from './overlay.ts';
import type { Running } from './running.ts';
import type { Call, Timer } from './timer-queue.ts';
import { setImmediate } from './timers.ts';
import { expectType } from './wrong-argument.ts';

/** One simulated process's view of async resources. */
class Tracker {
  /** Maps the host's async ids, which depend on earlier runs, to ids of this process. */
  readonly ids = new Map<number, number>();
  /** Set once the program reads an async id. */
  isCounting = false;
  readonly enabled = new Set<HookCallbacks>();
  readonly topResource = {};
  /** The timers and immediates that hooks see in place of their resources. */
  readonly handles = new WeakMap<object, object>();
  /** The handle of the resource that is being created. */
  creating: object | undefined;
  /** The original `bound`, which schedules a callback without an async context. */
  readonly unbound: Running['bound'];

  constructor(it: Running) {
    this.unbound = it.bound.bind(it);
    it.bound = (call, type = 'SIMULATED', handle?: object): Call => {
      this.creating = handle;
      const resource = new hooks.AsyncResource(type);
      this.creating = undefined;
      // Handlers of `uncaughtException` see the context of the error.
      const guarded = guard(it, call);
      const run: Call = (...given) => resource.runInAsyncScope(guarded, null, ...given);
      if (!this.isCounting) return run;
      const id = this.idOf(resource.asyncId());
      if (handle !== undefined) this.handles.set(resource, handle);
      else if (type !== 'TickObject') return run;
      let isReleased = false;
      const release = () => {
        if (!isReleased) this.destroyed(id);
        isReleased = true;
      };
      const runAndRelease: Call = (...given) => {
        run(...given);
        if ((handle as Timer | undefined)?._destroyed !== false) release();
      };
      return Object.assign(runAndRelease, { release });
    };
  }
  /** Schedules work that has no async context, and that hooks do not see. */
  unseen(schedule: () => void): void {
    const it = running();
    const { bound } = it;
    it.bound = this.unbound;
    schedule();
    it.bound = bound;
  }
  destroyed(id: number): void {
    for (const { destroy } of this.enabled) {
      if (destroy !== undefined) this.unseen(() => setImmediate(destroy as Call, id));
    }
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

/** Wraps a hook so that it fires only for the current program. An error in it ends that program. */
export function ownHook(hook: (...given: never[]) => unknown): Call {
  const it = running();
  it.own.changes++;
  const guarded = guard(it, hook as Call);
  return (...given) => (runtime.current === it && it.end === null ? guarded(...given) : undefined);
}

type Stores = Map<object, unknown>;

/** One real storage carries all stores, so that `enter` can take them all from the host again. */
const carrier = new hooks.AsyncLocalStorage<Stores | undefined>();

interface StorageOptions<Store> {
  readonly defaultValue?: Store;
  readonly name?: string;
}

class AsyncLocalStorage<Store> {
  static readonly bind = hooks.AsyncLocalStorage.bind.bind(hooks.AsyncLocalStorage);
  static readonly snapshot = hooks.AsyncLocalStorage.snapshot.bind(hooks.AsyncLocalStorage);
  readonly #defaultValue: Store | undefined;
  readonly #name: string;

  constructor(options: StorageOptions<Store> = {}) {
    expectType('options', 'object', options);
    this.#defaultValue = options.defaultValue;
    this.#name = options.name ?? '';
  }
  get name(): string {
    return this.#name;
  }
  getStore(): Store | undefined {
    const stores = carrier.getStore();
    return stores?.has(this) === true ? (stores.get(this) as Store) : this.#defaultValue;
  }
  run(store: Store, call: Call, ...given: unknown[]): unknown {
    const before = this.getStore();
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
      // The callback called `enterWith` on another storage, and that must outlast this `run`.
      if (last !== inner) enter(new Map(last).set(this, before));
    }
  }
  exit(call: Call, ...given: unknown[]): unknown {
    return this.run(undefined as Store, call, ...given);
  }
  enterWith(store: Store): void {
    enter(withStore(this, store));
  }
  withScope(store: Store): Disposable & { dispose(): void } {
    const scope = new DisposableStack();
    scope.adopt(this.getStore() as Store, (before) => this.enterWith(before));
    this.enterWith(store);
    return scope;
  }
  /** As in Node, other contexts keep their stores. */
  disable(): void {
    carrier.getStore()?.delete(this);
  }
}

function withStore(storage: object, store: unknown): Stores {
  tracker();
  return new Map(carrier.getStore()).set(storage, store);
}

function enter(stores: Stores): void {
  // Outside a bound callback this changes the host's context, which later ticks share. So undo it.
  tracker().unseen(() => running().nextTick(() => carrier.enterWith(undefined), []));
  carrier.enterWith(stores);
}

let namedTrigger: number | undefined;

class AsyncResource extends hooks.AsyncResource {
  /** The trigger that the program has named. It is one of the program's ids, not the host's. */
  readonly #trigger: number | undefined;

  constructor(type: string, options?: number | hooks.AsyncResourceOptions) {
    const trigger = typeof options === 'number' ? options : options?.triggerAsyncId;
    // The hook `init` runs inside of `super`.
    namedTrigger = trigger;
    try {
      super(type, options);
    } finally {
      namedTrigger = undefined;
    }
    this.#trigger = trigger;
  }
  override asyncId(): number {
    return counting().idOf(super.asyncId());
  }
  override triggerAsyncId(): number {
    return this.#trigger ?? tracker().ids.get(super.triggerAsyncId()) ?? 1;
  }
  /** Only explicit destruction is reported, because programs never observe garbage collection. */
  override emitDestroy(): this {
    const known = running().own.modules.get('async_hooks') as Tracker | undefined;
    known?.destroyed(this.asyncId());
    return this;
  }
}

function createHook(callbacks: HookCallbacks): hooks.AsyncHook {
  // Let Node validate the callbacks.
  hooks.createHook(callbacks);
  const known = counting();
  const relay = (name: 'before' | 'after' | 'promiseResolve') =>
    ownHook((hostId: number) => {
      const id = known.ids.get(hostId);
      if (id !== undefined) callbacks[name]?.(id);
    });
  const real = hooks.createHook({
    init: ownHook((id: number, type: string, trigger: number, resource: object) => {
      const [cause, handle] = [namedTrigger ?? known.ids.get(trigger) ?? 1, known.creating];
      namedTrigger = known.creating = undefined;
      const ownId = known.idOf(id);
      callbacks.init?.(ownId, type, cause, handle ?? resource);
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

/** The resource whose callback is running, or null if it belongs to the host. */
function currentResource(): object | null {
  const known = counting();
  const resource = hooks.executionAsyncResource();
  if (resource instanceof AsyncResource) resource.asyncId();
  return known.ids.has(hooks.executionAsyncId()) ? (known.handles.get(resource) ?? resource) : null;
}

export const asyncHooksModule = {
  ...hooks,
  AsyncLocalStorage,
  AsyncResource,
  createHook,
  executionAsyncId: () => (currentResource() ? tracker().idOf(hooks.executionAsyncId()) : 1),
  triggerAsyncId() {
    const resource = currentResource();
    if (resource instanceof AsyncResource) return resource.triggerAsyncId();
    return resource === null ? 0 : (tracker().ids.get(hooks.triggerAsyncId()) ?? 1);
  },
  executionAsyncResource: () => currentResource() ?? tracker().topResource,
};

/**
 * node:diagnostics_channel. Real channels are global, so each program gets only its own messages.
 */
import channels, { type Channel } from 'node:diagnostics_channel';
import { swap, type Work } from '../../patches/swap.ts';
import { running, runtime } from '../../runtime.ts';
import { ownHook } from '../async-context.ts';
import { perProcess } from '../overlay.ts';
import { expectFunction } from '../wrong-argument.ts';

interface Store {
  withScope(value: unknown): Disposable;
}

/** What one process has attached to one channel. */
interface Attached {
  readonly listeners: Work[];
  readonly stores: Map<Store, Work>;
}

const KEY = 'channels';
const findAttached = (channel: unknown) =>
  (running().own.modules.get(KEY) as Map<unknown, Attached> | undefined)?.get(channel);

function enterAll(stores: Iterable<[Store, Work]>, data: unknown): Disposable {
  using scopes = new DisposableStack();
  for (const [store, transform] of stores) scopes.use(store.withScope(transform(data)));
  return scopes.move();
}

function patchActive(prototype: object): void {
  type Methods = Record<'subscribe' | 'unsubscribe' | 'bindStore' | 'unbindStore', Work>;
  const { subscribe, unsubscribe, bindStore, unbindStore } = prototype as Methods;
  /** One real subscription and one real store serve a process, and are removed when it ends. */
  const attach = (channel: unknown): Attached => {
    const it = running();
    const { own } = it;
    own.changes++;
    const known = findAttached(channel);
    if (known !== undefined) return known;
    const attached: Attached = { listeners: [], stores: new Map() };
    perProcess(KEY, () => new Map<unknown, Attached>()).set(channel, attached);
    const relay = ownHook((...given: unknown[]) => {
      for (const listener of attached.listeners.slice()) listener(...given);
    });
    const store: Store = {
      withScope: (data) => enterAll(runtime.current === it ? attached.stores : [], data),
    };
    subscribe.call(channel, relay);
    bindStore.call(channel, store);
    own.releases.push(() => {
      unbindStore.call(channel, store);
      unsubscribe.call(channel, relay);
    });
    return attached;
  };
  swap(prototype, 'subscribe', function (listener) {
    expectFunction('subscription', listener);
    attach(this).listeners.push(listener);
  });
  swap(prototype, 'unsubscribe', function (listener) {
    const { listeners = [] } = findAttached(this) ?? {};
    const index = listeners.indexOf(listener as Work);
    return index >= 0 && listeners.splice(index, 1).length > 0;
  });
  swap(prototype, 'bindStore', function (store, transform) {
    attach(this).stores.set(store as Store, (transform ?? ((data: unknown) => data)) as Work);
  });
  swap(prototype, 'unbindStore', function (store) {
    return findAttached(this)?.stores.delete(store as Store) ?? false;
  });
  Object.defineProperty(prototype, 'hasSubscribers', {
    configurable: true,
    get(this: Channel) {
      if (runtime.current === null) return true;
      const attached = findAttached(this);
      return attached !== undefined && attached.listeners.length + attached.stores.size > 0;
    },
  });
}

type Tracing = Record<'start' | 'end' | 'asyncStart' | 'asyncEnd' | 'error', Channel>;

/** Reimplemented, because Node's version uses a promise of the host's realm. */
function tracePromise(
  this: Tracing,
  call: Work,
  context: object = {},
  self?: unknown,
  ...given: unknown[]
): unknown {
  const { start, end, asyncStart, asyncEnd, error: failed } = this;
  if (![start, end, asyncStart, asyncEnd, failed].some((one) => one.hasSubscribers)) {
    return call.apply(self, given);
  }
  const fail = (error: unknown): never => {
    failed.publish(Object.assign(context, { error }));
    throw error;
  };
  return start.runStores(context, () => {
    try {
      const returned = call.apply(self, given) as Partial<Promise<unknown>> | undefined;
      if (typeof returned?.then !== 'function') {
        return Object.assign(context, { result: returned }).result;
      }
      return Promise.resolve(returned)
        .then((result) => Object.assign(context, { result }).result, fail)
        .finally(() => [asyncStart, asyncEnd].forEach((one) => one.publish(context)));
    } catch (error) {
      return fail(error);
    } finally {
      end.publish(context);
    }
  });
}

export function patchChannels(): void {
  // A channel switches to another prototype while it has subscribers. That is the one to patch.
  const channel = channels.channel(Symbol('sample'));
  channel.subscribe(() => {});
  patchActive(Object.getPrototypeOf(channel) as object);
  const tracing = Object.getPrototypeOf(channels.tracingChannel('schism')) as object;
  swap(tracing, 'tracePromise', tracePromise as Work);
}

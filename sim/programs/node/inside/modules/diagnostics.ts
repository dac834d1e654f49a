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
  run(value: unknown, call: () => unknown): unknown;
}

/** What one process has attached to one channel. */
interface Attached {
  readonly listeners: Work[];
  readonly stores: Map<Store, Work>;
}

const KEY = 'channels';
const findAttached = (channel: unknown) =>
  (running().own.modules.get(KEY) as Map<unknown, Attached> | undefined)?.get(channel);

function patchActive(prototype: object): void {
  const { subscribe, unsubscribe } = prototype as Record<'subscribe' | 'unsubscribe', Work>;
  /** One real subscription serves all listeners of a process, and is removed when it ends. */
  const attach = (channel: unknown): Attached => {
    const { own } = running();
    own.changes++;
    const known = findAttached(channel);
    if (known !== undefined) return known;
    const attached: Attached = { listeners: [], stores: new Map() };
    perProcess(KEY, () => new Map<unknown, Attached>()).set(channel, attached);
    const relay = ownHook((...given: unknown[]) => {
      for (const listener of attached.listeners.slice()) listener(...given);
    });
    subscribe.call(channel, relay);
    own.releases.push(() => unsubscribe.call(channel, relay));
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
  swap(prototype, 'runStores', function (data, call, self, ...given) {
    let run = () => {
      (this as Channel).publish(data);
      return (call as Work).apply(self, given);
    };
    for (const [store, transform] of findAttached(this)?.stores ?? []) {
      const inner = run;
      run = () => store.run(transform(data), inner);
    }
    return run();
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
      return Promise.resolve(call.apply(self, given))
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

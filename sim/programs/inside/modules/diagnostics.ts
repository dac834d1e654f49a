/** node:diagnostics_channel. Channels serve the whole process: a program hears only itself. */
import channels, { type Channel } from 'node:diagnostics_channel';
import { swap, wrap, type Work } from '../../patches/swap.ts';
import { running } from '../../turn.ts';
import { ownHook } from '../async-context.ts';
import { perProcess } from '../overlay.ts';
import { expectFunction } from '../wrong-argument.ts';

/** The listeners of this process, each with the function that is subscribed for it. */
const filters = () => perProcess('channels', () => new WeakMap<object, Work>());

function patchActive(prototype: object): void {
  const { unsubscribe, unbindStore } = prototype as Record<'unsubscribe' | 'unbindStore', Work>;
  wrap(
    prototype,
    'subscribe',
    (real) =>
      function (listener) {
        expectFunction('subscription', listener);
        const filter = filters().get(listener) ?? ownHook(listener);
        filters().set(listener, filter);
        running().own.releases.push(() => {
          if (Object.getPrototypeOf(this) === prototype) unsubscribe.call(this, filter);
        });
        return real.call(this, filter);
      },
  );
  swap(prototype, 'unsubscribe', function (listener) {
    return unsubscribe.call(this, filters().get(listener as object) ?? listener);
  });
  wrap(
    prototype,
    'bindStore',
    (real) =>
      function (store, transform) {
        const { own } = running();
        own.changes++;
        own.releases.push(() => {
          if (Object.getPrototypeOf(this) === prototype) unbindStore.call(this, store);
        });
        return real.call(this, store, transform);
      },
  );
}

type Tracing = Record<'start' | 'end' | 'asyncStart' | 'asyncEnd' | 'error', Channel>;

/** Node's own waits by a promise of the host. */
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
  // A channel has another prototype while it has subscribers, and subscribes through that.
  const channel = channels.channel(Symbol('sample'));
  channel.subscribe(() => {});
  patchActive(Object.getPrototypeOf(channel) as object);
  const tracing = Object.getPrototypeOf(channels.tracingChannel('schism')) as object;
  swap(tracing, 'tracePromise', tracePromise as Work);
}

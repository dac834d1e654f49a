/** The order of nextTick callbacks, promises, timers and events. */
import { AsyncLocalStorage, AsyncResource } from 'node:async_hooks';
import { EventEmitter, on, once } from 'node:events';
import timers from 'node:timers/promises';
import { promisify } from 'node:util';
import { nextEvent, pause, sayResult, type Cases } from './case.ts';

export const order: Cases = {
  async 'ticks, promises, immediates and timers'(say) {
    await pause(1);
    setImmediate(() => {
      say('immediate');
      process.nextTick(() => say('tick of the immediate'));
      void Promise.resolve().then(() => say('promise of the immediate'));
    });
    setImmediate(() => say('second immediate'));
    queueMicrotask(() => say('microtask'));
    process.nextTick(() => {
      say('tick');
      process.nextTick(() => say('tick of the tick'));
      void Promise.resolve().then(() => say('promise of the tick'));
    });
    void Promise.resolve()
      .then(() => say('promise'))
      .then(() => process.nextTick(() => say('tick of the promise')));
    say('first');
    await pause(30);
  },
  async 'timers fire in order of due time, then of creation'(say) {
    for (const ms of [20, 10, 20, 10, 22]) setTimeout(() => say(ms), ms);
    const never = setTimeout(() => say('never'), 15);
    clearTimeout(never);
    const beforeRefresh = pause(18);
    const refreshed = setTimeout(() => say('refreshed'), 25);
    // The same delay, because a busy Node may reorder a refreshed timer with those of other delays.
    setTimeout(() => say('overtakes the refreshed one'), 25);
    await beforeRefresh;
    refreshed.refresh();
    await pause(70);
    say(typeof Number(never), refreshed.hasRef(), refreshed.unref().hasRef());
  },
  async 'an interval ends when it is cleared inside'(say) {
    let count = 0;
    await new Promise<void>((resolve) => {
      const interval = setInterval(() => {
        say(++count);
        if (count === 3) {
          clearInterval(interval);
          resolve();
        }
      }, 5);
    });
    await pause(20);
  },
  async 'sleep in all its forms'(say) {
    say(await promisify(setTimeout)(1, 'by promisify'));
    say(await timers.setTimeout(1, 'by timers/promises'));
    say(await timers.setImmediate('immediate'));
    const controller = new AbortController();
    const sleep = timers.setTimeout(1000, null, { signal: controller.signal });
    controller.abort();
    await sleep.catch((error: Error & { code?: string }) => say(error.name, error.code));
    let rounds = 0;
    for await (const value of timers.setInterval(2, 'again')) {
      say(value);
      if (++rounds === 2) break;
    }
  },
  async 'events as promises and as iterators'(say) {
    const emitter = new EventEmitter();
    setTimeout(() => emitter.emit('ready', 1, 2), 1);
    say(await once(emitter, 'ready'));
    setTimeout(() => emitter.emit('error', new Error('no')), 1);
    await once(emitter, 'ready').catch((error: Error) => say(error.message));
    setTimeout(() => {
      for (const i of [1, 2, 3]) emitter.emit('item', i);
    }, 1);
    for await (const [item] of on(emitter, 'item') as AsyncIterable<number[]>) {
      say(item);
      if (item === 3) break;
    }
    say(emitter.listenerCount('item'), emitter.listenerCount('error'));
  },
  async 'async context follows ticks, timers, promises and events'(say) {
    const storage = new AsyncLocalStorage<string>();
    const tell = (what: string) => () => say(what, storage.getStore());
    let bound = () => {};
    storage.run('inner', () => {
      process.nextTick(tell('tick'));
      setImmediate(tell('immediate'));
      void Promise.resolve().then(tell('promise'));
      queueMicrotask(tell('microtask'));
      bound = AsyncResource.bind(tell('bound'));
      storage.exit(tell('exit'));
    });
    tell('outside')();
    bound();
    await pause(20);
    storage.run('later', () => setTimeout(tell('timer'), 1));
    await pause(20);
  },
  async 'an aborted signal has a reason'(say) {
    const signal = AbortSignal.timeout(5);
    await new Promise((resolve) => signal.addEventListener('abort', resolve));
    say(signal.aborted, (signal.reason as Error).name);
    const any = AbortSignal.any([AbortSignal.abort('reason')]);
    say(any.aborted, any.reason);
    try {
      any.throwIfAborted();
    } catch (error) {
      say(error);
    }
  },
  async 'messages between ports are copies'(say) {
    const { port1, port2 } = new MessageChannel();
    const sent = { list: [1, 2] };
    const arrived = nextEvent(port2, 'message');
    port1.postMessage(sent);
    sent.list.push(3);
    say(await arrived);
    port1.close();
  },
  async 'broadcast channels of one name hear each other, but not themselves'(say) {
    const sender = new BroadcastChannel('a');
    const closed = new BroadcastChannel('a');
    const channels = [sender, new BroadcastChannel('a'), closed, new BroadcastChannel('b')];
    const heard = channels.map((): unknown[] => []);
    for (const [i, channel] of channels.entries()) {
      channel.addEventListener('message', (event) => heard[i]?.push(Reflect.get(event, 'data')));
    }
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- it is no window
    const post = (channel: typeof sender, data: unknown) => channel.postMessage(data);
    const sent = { list: [1] };
    post(sender, sent);
    sent.list.push(2);
    closed.close();
    say(heard);
    while (heard[1]?.length === 0) await pause(5);
    say(heard, sender.name, sender.unref() === sender);
    sayResult(say, () => post(closed, 1));
    sayResult(say, () => Reflect.construct(BroadcastChannel, []));
    for (const channel of channels) channel.close();
  },
  'a function that is a constructor in Node is one here'(say) {
    const names = 'async_hooks buffer crypto dgram dns events fs http http2 https net os process';
    const more = 'querystring readline stream timers tls tty url util v8 vm zlib';
    const sought = /^(?:create[A-Z]\w*|connect|request|get|parse|\w+Sync|nextTick|random\w+)$/;
    for (const name of `${names} ${more}`.split(' ')) {
      const module = process.getBuiltinModule(name) as Record<string, unknown>;
      const isPlain = (key: string) =>
        typeof module[key] === 'function' && !('prototype' in module[key]);
      const known = Object.keys(module).filter((key) => sought.test(key));
      say(name, known.filter(isPlain).join());
    }
    const Bytes = Reflect.get(Buffer, 'allocUnsafeSlow') as unknown as new (size: number) => Buffer;
    say(new Bytes(3).length, Bytes.name, Bytes.length);
    const { createServer, Server } = process.getBuiltinModule('http');
    say(Reflect.construct(createServer, []) instanceof Server);
  },
};

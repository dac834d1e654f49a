/** The event loop: promises, rejections, timers, immediates and async context. */
import hooks, { AsyncLocalStorage } from 'node:async_hooks';
import { EventEmitter, once } from 'node:events';
import net, { type AddressInfo } from 'node:net';
import { callbackify } from 'node:util';
import { pause, type Cases } from './case.ts';

const immediate = () => new Promise((resolve) => setImmediate(resolve));

export const loop: Cases = {
  async 'functions of Node as handlers of promises'(say) {
    // oxlint-disable-next-line typescript/unbound-method -- as programs write it.
    say(await Promise.resolve('abc').then(Buffer.from));
    const emitter = new EventEmitter({ captureRejections: true });
    emitter.on('value', say);
    await Promise.reject(7).catch(emitter.emit.bind(emitter, 'value'));
    await Promise.resolve().finally(emitter.emit.bind(emitter, 'value', 8));
    // oxlint-disable-next-line typescript/no-misused-promises -- captureRejections takes it.
    emitter.on('job', () => Promise.reject(new Error('captured'))).emit('job');
    say(((await once(emitter, 'error'))[0] as Error).message);
    say(await new Promise((done) => callbackify(() => Promise.resolve(9))((_, n) => done(n))));
  },
  async 'a rejection is unhandled before the next immediate'(say) {
    const onUnhandled = (reason: unknown) => void Promise.resolve(reason).then(say);
    process.once('unhandledRejection', onUnhandled);
    process.once('rejectionHandled', () => say('handled after all'));
    const late = Promise.reject('late');
    const early = Promise.reject('early');
    process.nextTick(() => void early.catch(() => say('in time')));
    await immediate();
    await late.catch(() => say('caught'));
    await immediate();
  },
  async 'an unhandled rejection as an uncaught exception'(say) {
    process.once('uncaughtException', (error: NodeJS.ErrnoException, origin) =>
      say(error.code, origin),
    );
    void Promise.reject('no error');
    await immediate();
  },
  async 'refresh of cleared and of fired timers'(say) {
    const cleared = setInterval(() => say('cleared'), 1);
    clearInterval(Number(cleared));
    cleared.refresh();
    const fired = setTimeout(() => say('fired'), 1);
    await pause(5);
    fired.refresh();
    await pause(5);
  },
  async 'timers that are due together come before their immediates'(say) {
    setTimeout(() => setImmediate(() => say('immediate')), 2);
    setTimeout(() => say('second timer'), 2);
    // Both are due when the loop turns.
    for (const start = Date.now(); Date.now() < start + 5;);
    await pause(10);
  },
  async 'a timer comes between two rounds of immediates'(say) {
    await immediate();
    setTimeout(() => say('timer'), 1);
    setImmediate(() => {
      for (const start = Date.now(); Date.now() < start + 3;);
      setImmediate(() => say('next round'));
    });
    await pause(10);
  },
  async 'an immediate and its reference'(say) {
    const one = setImmediate(function (this: unknown) {
      say(this === one, one.hasRef());
    });
    say(one.hasRef(), one.unref().hasRef(), one.ref().hasRef());
    await immediate();
  },
  async 'the context of an uncaught error'(say) {
    const storage = new AsyncLocalStorage();
    process.once('uncaughtException', () => say(storage.getStore()));
    storage.run('request 1', () =>
      setImmediate(() => {
        throw new Error('uncaught');
      }),
    );
    await pause(2);
  },
  async 'enterWith stays within its connection'(say) {
    const storage = new AsyncLocalStorage();
    const server = net.createServer((socket) =>
      socket.on('data', (data) => {
        say(storage.getStore());
        storage.enterWith(String(data));
        socket.end();
      }),
    );
    await once(server.listen(0), 'listening');
    for (const name of ['first', 'second']) {
      await once(net.connect((server.address() as AddressInfo).port).end(name), 'close');
    }
    server.close();
  },
  async 'async hooks see the resources of the program'(say) {
    const types = new Map<number, string>();
    const hook = hooks.createHook({ init: (id, type) => void types.set(id, type) }).enable();
    const tell = () => say(types.get(hooks.executionAsyncId()));
    process.nextTick(tell);
    setImmediate(tell);
    new hooks.AsyncResource('Job').runInAsyncScope(tell);
    await immediate();
    hook.disable();
  },
};

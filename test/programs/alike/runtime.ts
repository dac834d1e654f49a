/** Details of process, os, timers, perf_hooks, async_hooks, util and web streams. */
import hooks from 'node:async_hooks';
import { once } from 'node:events';
import os from 'node:os';
import { createHistogram, monitorEventLoopDelay, performance } from 'node:perf_hooks';
import { PassThrough, Readable, Writable } from 'node:stream';
import { ReadableStream, WritableStream } from 'node:stream/web';
import util from 'node:util';
import { pause, type Cases } from './case.ts';
import { asCases, wrong } from './rows.ts';

/** The hooks that fire for the resource that `start` creates. */
async function lifeOf(start: () => unknown): Promise<string[]> {
  const seen: string[] = [];
  let first: number | undefined;
  const note = (name: string) => (id: number) => void (id === (first ??= id) && seen.push(name));
  const hook = hooks.createHook({ init: note('init'), after: note('after'), destroy: note('end') });
  hook.enable();
  start();
  await pause(5);
  await pause(5);
  hook.disable();
  return seen;
}

const failing = { start: (controller: { error(reason: unknown): void }) => controller.error('no') };

export const runtimeCases: Cases = asCases('runtime', {
  'wrong exit code': () => (process.exitCode = 'one'),
  'accessor in env': () => Object.defineProperty(process.env, 'A', { get: () => 'a' }),
  'wrong CPU usage': () => process.cpuUsage({ user: -1, system: 0 }),
  'listener for SIGKILL': () => process.on('SIGKILL', () => {}),
  async deprecation() {
    const warned = once(process, 'warning');
    const old = util.deprecate(() => 1, 'old', 'OLD1');
    return [old(), ((await warned)[0] as NodeJS.ErrnoException).code];
  },
  'blob as text': () => new Blob(['a'], { type: 'A/b' }),
  'cloned blob': () => structuredClone({ blob: new Blob(['a']) }).blob.text(),
  'wrong blob': () => new Blob(wrong(1)),
  'wrong mask': () => process.umask('z'),
  'wrong priority': () => os.setPriority(99),
  'functions of os as text': () => String(os.hostname) === os.hostname(),
  loopback: () =>
    Object.values(os.networkInterfaces())
      .flat()
      .find((one) => one?.address === '127.0.0.1'),
  'fields of a timer'() {
    const timer = setTimeout(() => {}, 5);
    const delay: unknown = Reflect.get(timer, '_idleTimeout');
    clearTimeout(timer);
    return [timer.constructor.name, delay, typeof JSON.stringify(timer)];
  },
  'hooks of a timer': () => lifeOf(() => setTimeout(() => {}, 1)),
  'hooks of a tick': () => lifeOf(() => process.nextTick(() => {})),
  'hooks of a cleared immediate': () => lifeOf(() => clearImmediate(setImmediate(() => {}))),
  'the current resource'() {
    const resource = new hooks.AsyncResource('mine', { triggerAsyncId: 12_345 });
    return resource.runInAsyncScope(() => [
      hooks.executionAsyncResource() === resource,
      hooks.triggerAsyncId(),
    ]);
  },
  'negative mark': () => performance.mark('a', { startTime: -1 }),
  'overdetermined measure': () => performance.measure('a', { start: 1, end: 2, duration: 1 }),
  'timerified name': () => performance.timerify(pause).name,
  async histograms() {
    const [delays, deltas] = [monitorEventLoopDelay({ resolution: 1 }), createHistogram()];
    const switched = [delays.enable(), delays.enable()];
    deltas.recordDelta();
    while (delays.count === 0) await pause(5);
    deltas.recordDelta();
    return [switched, delays.disable(), delays.max > 0, deltas.count];
  },
  'forced style': () => JSON.stringify(util.styleText('red', 'x', { validateStream: false })),
  'wrong style': () => util.styleText(wrong('none of them'), 'x'),
  'web stream as text': () => [new ReadableStream(), new WritableStream()],
  'closed controller': () =>
    new ReadableStream({ start: (controller) => [controller.close(), controller.enqueue(1)] }),
  'wrong web source': () => new ReadableStream(wrong(1)),
  'error of an unread web stream': () =>
    once(Readable.fromWeb(new ReadableStream(failing)), 'error'),
  'error of an idle web stream': () => once(Writable.fromWeb(new WritableStream(failing)), 'error'),
  'web stream of a destroyed stream'() {
    const stream = new PassThrough();
    const { closed } = Writable.toWeb(stream).getWriter();
    stream.destroy();
    return closed;
  },
});

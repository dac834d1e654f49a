/**
 * Node's own modules are shared by the whole process. This file patches the few places where they
 * use the host's time, threads or promises. Each patch checks whether a program is running, and
 * otherwise behaves like the original. It also blocks real I/O from programs.
 */
import { AsyncResource } from 'node:async_hooks';
import childProcess from 'node:child_process';
import { KeyObject } from 'node:crypto';
import dgram from 'node:dgram';
import dns from 'node:dns';
import events from 'node:events';
import net from 'node:net';
import stream from 'node:stream';
import util from 'node:util';
import vm, { type Context } from 'node:vm';
import zlib from 'node:zlib';
import type * as Inside from '../inside/index.ts';
import type { Running } from '../inside/running.ts';
import { patchGzipHeader } from '../platform/gzip.ts';
import { patchSystemErrors } from '../platform/system-errors.ts';
import { patchErrorEvents } from './error-events.ts';
import { during, swap, wrap, type Work } from './swap.ts';
import { patchValues } from './values.ts';
import { running, runtime } from '../runtime.ts';

type Table = Record<PropertyKey, Work>;
type Promises = (typeof Inside)['promises'];

let isPatched = false;

export function patchHost(
  inside: typeof Inside,
  context: Context,
  own: Record<string, unknown>,
): void {
  if (isPatched) return;
  isPatched = true;
  patchTicks(own['Promise'] as typeof Promise, inside.promises.HOST_PROMISE);
  patchPromises(inside.promises);
  patchConstructors(context);
  patchStacks(inside);
  patchSystemErrors();
  patchErrorEvents();
  patchValues(context);
  inside.patchChannels();
  patchGzipHeader();
  patchCompression(inside.afterWork);
  patchProcess();
  swap(util, 'deprecate', inside.deprecate as Work);
  for (const [name, refuse] of Object.entries(inside.refusedUtilities)) {
    swap(util, name, refuse as Work);
  }
  swap(URL, 'createObjectURL', inside.refusedOfUrl['createObjectURL'] as Work);
  wrap(Atomics, 'wait', inside.atomicsWait);
  const typedArrays = Object.getPrototypeOf(Uint8Array.prototype) as object;
  swap(typedArrays, 'toLocaleString', function (...given) {
    return inside.itemsToLocaleString(this, given);
  });
  swap(KeyObject.prototype, 'toCryptoKey', function (...given) {
    return inside.toCryptoKey(this as KeyObject, ...(given as [never, never, never]));
  });
  swap(KeyObject, 'from', (key) => inside.CryptoKey.objectOf(key));
  blockRealIo();
}

/**
 * Settling a program's promises would also run the caller's `nextTick` callbacks, and report
 * rejections that the caller is about to catch. Both are deferred until the caller's code is done.
 */
function patchTicks(OwnPromise: typeof Promise, hostPromise: symbol): void {
  const { emit } = process;
  let { nextTick } = process;
  const { setImmediate } = globalThis;
  const emitAny = emit as unknown as (this: unknown, event: string, ...given: unknown[]) => boolean;
  const report = (...given: unknown[]) => emitAny.call(process, 'unhandledRejection', ...given);
  const held: (() => void)[] = [];
  const late = new Map<unknown, unknown>();
  const release = () => {
    for (const [promise, reason] of late) {
      late.delete(promise);
      if (report(reason, promise)) continue;
      setImmediate(() => {
        throw reason;
      });
    }
  };
  const hold = (call: () => void) => held.push(AsyncResource.bind(call));
  // The caller's `nextTick` callbacks run after its own code and before its promises.
  const flush = () => {
    if (!runtime.settling) for (const call of held.splice(0)) nextTick.call(process, call);
  };
  runtime.settled = () => {
    if (held.length > 0) nextTick.call(process, flush);
  };
  const ours = function (call: (...given: unknown[]) => void, ...given: unknown[]) {
    const { current } = runtime;
    if (typeof call !== 'function') nextTick.call(process, call);
    else if (current !== null) current.nextTick(call, given);
    else {
      nextTick.call(process, () => {
        if (runtime.settling) hold(() => call(...given));
        else call(...given);
      });
    }
  } as typeof process.nextTick;
  Object.defineProperty(process, 'nextTick', {
    configurable: true,
    enumerable: true,
    get: () => ours,
    // Vitest sometimes restores the `nextTick` that it saved.
    set(next: typeof process.nextTick) {
      if (next !== ours) nextTick = next;
    },
  });
  // `instanceof` would also match the promises of the host.
  const isOwn = (promise: unknown) =>
    Object.prototype.isPrototypeOf.call(OwnPromise.prototype, promise as object);
  const emitIn = (it: Running | null, event: string, value: unknown) => {
    it?.nextTick(() => it.own.events.emit(event, value), []);
    return true;
  };
  process.emit = function (this: unknown, event: string, ...given: unknown[]) {
    const [reason, promise] = given;
    if (event === 'unhandledRejection') {
      if (isOwn(promise)) {
        runtime.last?.rejected(reason, promise);
        return true;
      }
      // The code that awaited this promise has already got an error.
      if (hostPromise in Object(reason) || hostPromise in Object(promise)) return true;
      if (runtime.settling) {
        late.set(promise, reason);
        setImmediate(release);
        return true;
      }
    }
    if (event === 'rejectionHandled' && late.delete(reason)) return true;
    if (event === 'rejectionHandled' && isOwn(reason)) return emitIn(runtime.last, event, reason);
    if (event === 'warning' && runtime.current !== null) {
      // Node emits most other warnings once per process, so they would be nondeterministic.
      const { name } = reason as Error;
      return name !== 'MaxListenersExceededWarning' || emitIn(runtime.current, event, reason);
    }
    return emitAny.call(this, event, ...given);
  } as typeof process.emit;
}

/**
 * The host's promises cannot settle during a tick. This replaces the functions that create them.
 */
function patchPromises(ours: Promises): void {
  during(Promise.prototype, 'then', () => ours.refuseThen);
  swap(events, 'once', ours.once as Work);
  swap(events, 'on', ours.on as Work);
  const readable = stream.Readable.prototype;
  swap(readable, Symbol.asyncIterator, function () {
    return ours.chunks(this as never);
  });
  for (const { prototype } of [stream.Readable, stream.Writable]) {
    swap(prototype, Symbol.asyncDispose, function () {
      return ours.disposeStream(this as never);
    });
  }
  for (const [name, operator] of Object.entries(ours.operators))
    swap(readable, name, operator as Work);
  swap(stream.Readable, 'from', ours.from as Work);
  swap(stream, 'finished', ours.finished as Work);
  swap(stream, 'pipeline', ours.pipeline);
  swap(stream, 'compose', ours.compose);
  swap(stream.Duplex, 'from', ours.duplexFrom);
  swap(util, 'promisify', ours.promisify as Work);
  during(stream, 'promises', () => ours.streamPromises);
  swap(AbortSignal, 'timeout', ours.abortAfter as Work);
  swap(events, 'addAbortListener', ours.addAbortListener as Work);
  swap(util, 'aborted', ours.whenAborted as Work);
  swap(stream, 'addAbortSignal', ours.addAbortSignal as Work);
  swap(stream.Duplex, 'toWeb', ours.duplexToWeb as Work);
  swap(stream.Duplex, 'fromWeb', ours.duplexFromWeb as Work);
  swap(stream.Readable, 'toWeb', ours.toWeb as Work);
  swap(stream.Readable, 'fromWeb', ours.fromWeb as Work);
  swap(stream.Writable, 'toWeb', ours.writableToWeb as Work);
  swap(stream.Writable, 'fromWeb', ours.writableFromWeb as Work);
}

let ourCwd: unknown;

/**
 * Called before every tick, because spies replace `cwd` and graceful-fs caches its first result.
 */
export function patchCwd(): void {
  if (process.cwd === ourCwd) return;
  swap(process, 'cwd', () => running().own.cwd);
  ourCwd = process.cwd;
}

/** `path.resolve`, `pathToFileURL` and `parseArgs` read the real `process`. */
function patchProcess(): void {
  patchCwd();
  // Node warns of each deprecation only once per process, so only the first run would show it.
  wrap(process, 'emitWarning', (real) => (...given) => {
    if (given[1] !== 'DeprecationWarning') real.apply(process, given);
  });
  const { parseArgs } = util;
  swap(util, 'parseArgs', (config) => {
    const args = (running().own.process['argv'] as string[]).slice(2);
    return parseArgs({ args, ...(config as object) });
  });
  // Programs have no terminal, even if the simulator has one.
  wrap(util, 'styleText', (real) => (format, text, options) => {
    const styled = real(format, text, { validateStream: false });
    return (options as { validateStream?: boolean })?.validateStream === false ? styled : text;
  });
}

/** The `constructor` of a host function would compile code in the real global scope. */
function patchConstructors(context: Context): void {
  for (const text of [
    'function () {}',
    'async () => {}',
    'function* () {}',
    'async function* () {}',
  ]) {
    const real = vm.runInThisContext(`(${text})`) as Work;
    const own = vm.runInContext(`(${text})`, context) as Work;
    during(real.constructor.prototype as object, 'constructor', () => own.constructor);
  }
}

/** Patches the stacks of errors and the timestamps of events. */
function patchStacks({ getCallSites, getStackWriter, setStackWriter }: typeof Inside): void {
  swap(util, 'getCallSites', getCallSites as Work);
  during(Error, 'prepareStackTrace', getStackWriter, setStackWriter);
  const stamp = Object.getOwnPropertyDescriptor(Event.prototype, 'timeStamp')?.get;
  // The time of the first read stands for the time of creation.
  const stamps = new WeakMap<Event, number>();
  Object.defineProperty(Event.prototype, 'timeStamp', {
    configurable: true,
    enumerable: true,
    get(this: Event) {
      if (runtime.current === null) return stamp?.call(this);
      if (!stamps.has(this)) stamps.set(this, runtime.current.uptime());
      return stamps.get(this);
    },
  });
}

/**
 * zlib normally works on a thread pool. For programs it works synchronously, and calls back later.
 */
function patchCompression(afterWork: (typeof Inside)['afterWork']): void {
  const after = Symbol('after');
  const makers = [zlib.createDeflate, zlib.createBrotliCompress, zlib.createBrotliDecompress];
  for (const make of [...makers, zlib.createZstdCompress, zlib.createZstdDecompress]) {
    const native = Object.getPrototypeOf(Reflect.get(make(), '_handle')) as Table;
    if (Object.hasOwn(native, after)) continue;
    const { init, write, writeSync } = native as Record<'init' | 'write' | 'writeSync', Work>;
    Object.defineProperty(native, after, { value: undefined, writable: true });
    native['init'] = function (...given) {
      (this as Table)[after] = given.find((one) => typeof one === 'function') as Work;
      return init.apply(this, given);
    };
    native['write'] = function (...given) {
      if (runtime.current === null) return write.apply(this, given);
      writeSync.apply(this, given);
      afterWork('a step of zlib', () => (this as Table)[after]?.call(this));
      return undefined;
    };
  }
}

/** The last line of defence: a call that reaches real I/O throws and ends the program. */
function blockRealIo(): void {
  const guarded = (open: Work, name: string): Work => {
    const guard: Work = function (this: unknown, ...given: unknown[]) {
      const { current } = runtime;
      if (current === null) return open.apply(this, given);
      const error = new Error(`a program reached the real ${name}, outside of the simulation`);
      current.finish({ code: 1, error: error.message });
      throw error;
    };
    // Symbols tell util.promisify what `exec` or `lookup` resolve to, also in the user's own test.
    for (const key of Object.getOwnPropertySymbols(open)) {
      const value: unknown = Reflect.get(open, key);
      const isOtherForm = typeof value === 'function' && value !== open;
      Reflect.set(guard, key, isOtherForm ? guarded(value as Work, name) : value);
    }
    return guard;
  };
  const block = (owner: object, names: readonly string[]) => {
    const table = owner as Table;
    for (const name of names) {
      const open = table[name];
      if (typeof open === 'function') table[name] = guarded(open, name);
    }
  };
  block(net.Socket.prototype, ['connect']);
  block(net.Server.prototype, ['listen']);
  const lookups = ['lookup', 'resolve', 'resolve4', 'resolve6'];
  block(dns, lookups);
  block(dns.promises, lookups);
  block(dgram.Socket.prototype, ['bind', 'send', 'connect']);
  const processes = ['spawn', 'exec', 'execFile', 'fork', 'spawnSync', 'execSync', 'execFileSync'];
  block(childProcess, processes);
}

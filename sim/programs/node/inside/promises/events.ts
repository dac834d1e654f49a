/** `once` and `on` of node:events with promises of the realm. The host's would never settle. */
import events, { type EventEmitter } from 'node:events';
import { running } from '../../runtime.ts';
import { expectInteger, expectSignal, expectType, wrongType } from '../wrong-argument.ts';

type Listener = (...given: unknown[]) => void;
type Source = (EventEmitter | EventTarget) & { pause?(): void; resume?(): void };
interface Options {
  readonly signal?: AbortSignal;
  readonly close?: readonly string[];
  readonly highWaterMark?: number;
  readonly lowWaterMark?: number;
  /** Node also accepts these spellings. */
  readonly highWatermark?: number;
  readonly lowWatermark?: number;
}

const { addAbortListener: listenForAbort } = events;

export function aborted(signal?: AbortSignal): Error {
  const error = new Error('The operation was aborted', { cause: signal?.reason });
  return Object.assign(error, { name: 'AbortError', code: 'ABORT_ERR' });
}

/** Node's own calls the listener of an aborted signal in a microtask of the host. */
export function addAbortListener(signal: AbortSignal, listener: () => void): unknown {
  if (!signal?.aborted || typeof listener !== 'function') {
    return listenForAbort(signal, listener);
  }
  const it = running();
  Promise.resolve()
    .then(listener)
    .catch((error: unknown) => it.fail(error));
  return { [Symbol.dispose]() {} };
}

/** util.aborted */
export async function whenAborted(signal: AbortSignal, resource: unknown): Promise<void> {
  expectSignal('signal', signal ?? null);
  if (Object(resource) !== resource) throw wrongType('resource', 'of type object', resource);
  if (!signal.aborted) await once(signal, 'abort');
}

/** Adds the listeners for one call to an emitter or an event target. */
function subscribe(
  source: Source,
  name: string,
  options: Options,
  onEvent: Listener,
  onError: Listener,
) {
  expectType('options', 'object', options);
  const { signal } = options;
  expectSignal('options.signal', signal);
  if (signal?.aborted === true) throw aborted(signal);
  const emitter = source as EventEmitter;
  const target = source as EventTarget;
  const isEmitter = typeof emitter.on === 'function';
  if (!isEmitter && typeof target.addEventListener !== 'function') {
    throw wrongType('emitter', 'an instance of EventEmitter', source);
  }
  const undo: (() => unknown)[] = [];
  const add = (event: string, listener: Listener) => {
    if (isEmitter) emitter.on(event, listener);
    else target.addEventListener(event, listener);
    undo.push(() =>
      isEmitter
        ? emitter.removeListener(event, listener)
        : target.removeEventListener(event, listener),
    );
  };
  add(name, onEvent);
  if (isEmitter && name !== 'error') add('error', onError);
  if (signal !== undefined) {
    const listening = listenForAbort(signal, () => onError(aborted(signal)));
    undo.push(() => listening[Symbol.dispose]());
  }
  return { add, stop: () => undo.splice(0).forEach((one) => one()) };
}

export function once(source: Source, name: string, options: Options = {}): Promise<unknown[]> {
  return new Promise((resolve, reject) => {
    const onEvent: Listener = (...given) => {
      stop();
      resolve(given);
    };
    const { stop } = subscribe(source, name, options, onEvent, (error) => {
      stop();
      reject(error);
    });
  });
}

interface Waiting {
  resolve(result: IteratorResult<unknown[]>): void;
  reject(error: unknown): void;
}
const over = { value: undefined, done: true } as const;

/** An async iterator over all events with this name. */
export function on(
  source: Source,
  name: string,
  options: Options = {},
): AsyncIterableIterator<unknown[]> {
  expectType('options', 'object', options);
  const { close = [], highWatermark = Number.MAX_SAFE_INTEGER, lowWatermark = 1 } = options;
  const { highWaterMark = highWatermark, lowWaterMark = lowWatermark } = options;
  expectInteger('options.highWaterMark', highWaterMark, 1, Number.MAX_SAFE_INTEGER);
  expectInteger('options.lowWaterMark', lowWaterMark, 1, Number.MAX_SAFE_INTEGER);
  const ready: unknown[][] = [];
  const waiting: Waiting[] = [];
  let failure: { readonly error: unknown } | null = null;
  let [isOver, isPaused] = [false, false];
  const arrived: Listener = (...given) => {
    const next = waiting.shift();
    if (next !== undefined) next.resolve({ value: given, done: false });
    else if (ready.push(given) > highWaterMark && !isPaused) {
      isPaused = true;
      source.pause?.();
    }
  };
  const finish = () => {
    isOver = true;
    stop();
    for (const next of waiting.splice(0)) next.resolve(over);
  };
  const failed: Listener = (error) => {
    const next = waiting.shift();
    if (next === undefined) failure = { error };
    else next.reject(error);
    finish();
  };
  const { add, stop } = subscribe(source, name, options, arrived, failed);
  for (const end of close) add(end, finish);
  return {
    next() {
      const value = ready.shift();
      if (isPaused && ready.length < lowWaterMark) {
        isPaused = false;
        source.resume?.();
      }
      if (value !== undefined) return Promise.resolve({ value, done: false });
      if (failure !== null) {
        const { error } = failure;
        failure = null;
        return Promise.reject(error);
      }
      if (isOver) return Promise.resolve(over);
      return new Promise((resolve, reject) => waiting.push({ resolve, reject }));
    },
    return() {
      finish();
      return Promise.resolve(over);
    },
    throw(error: unknown) {
      if (!(error instanceof Error)) {
        throw wrongType('EventEmitter.AsyncIterator', 'an instance of Error', error);
      }
      failed(error);
      return Promise.resolve(over);
    },
    [Symbol.asyncIterator]() {
      return this;
    },
  };
}

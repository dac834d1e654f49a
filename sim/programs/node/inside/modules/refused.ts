/**
 * Stubs for modules that cannot run in a simulation. Loading one is allowed, because many packages
 * import them and never use them.
 */
import { BroadcastChannel } from '../web/broadcast-channel.ts';
import { MessageChannel, MessagePort } from '../web/message-channel.ts';
import { refusal, refusing } from '../refusal.ts';
import { markAsUncloneable } from '../structured-clone.ts';
import { refusals, USE_REAL_NODE } from './refusals.ts';

/** `navigator.locks` */
export const locks = refusing('locks', 'request query', 'they belong to the real process');

/** These replace Node's own functions of node:util while a program runs. */
export const refusedUtilities: Readonly<Record<string, unknown>> = {
  ...refusing('util', 'debounce throttle', 'it reads the real clock'),
  ...refusing('util', 'setTraceSigInt', 'it changes the real process'),
};

export const refusedOfUrl = refusing(
  'URL',
  'createObjectURL',
  `pass the Blob itself, or ${USE_REAL_NODE}`,
);

/** `Atomics.wait`, given Node's own. A call that returns at once needs no time to pass. */
export const atomicsWait =
  (real: (...given: unknown[]) => unknown) =>
  (cells: unknown, index: unknown, value: unknown, timeout?: unknown): unknown => {
    const result = real(cells, index, value, 0);
    if (result === 'not-equal' || Number(timeout) <= 0) return result;
    throw refusal(`Atomics.wait is not simulated: use a timer, or ${USE_REAL_NODE}`);
  };

/** The values that these modules have in a process that has started no workers. */
const idleValues: Readonly<Record<string, unknown>> = {
  isPrimary: true,
  isMaster: true,
  isMainThread: true,
  isInternalThread: false,
  isWorker: false,
  threadId: 0,
  threadName: '',
  parentPort: null,
  workerData: null,
  worker: undefined,
  workers: {},
  constants: {},
  // Loggers listen for worker events, which never occur.
  on() {},
  once() {},
  off() {},
  removeListener() {},
  BroadcastChannel,
  MessageChannel,
  MessagePort,
  locks,
  isSea: () => false,
  url: () => undefined,
  markAsUncloneable,
  markAsUntransferable: () => {},
};

/** The members that `import * as` must see. Calling any other name throws too. */
const members = ['spawn', 'spawnSync', 'exec', 'execSync', 'execFile', 'execFileSync', 'fork'];
members.push('Worker', 'Session', 'open', 'start', 'WASI', 'DatabaseSync', 'create');
members.push('backup', 'DynamicLibrary', 'dlopen', 'getAsset', 'test', 'describe', 'it');

/** Returns a stub whose functions throw when called, or undefined if the module needs no stub. */
export function refusedModule(name: string): object | undefined {
  const isInternal = /^_(?:http|tls)_/.test(name);
  if (!isInternal && !Object.hasOwn(refusals, name)) return undefined;
  const reason = refusals[name] ?? `it is internal to Node; ${USE_REAL_NODE}`;
  // Not an arrow function, because packages extend these as classes when they load.
  const refuse = (member: string) =>
    function (...given: unknown[]) {
      const error = refusal(`${name}.${member} cannot run in the simulated Node.js: ${reason}`);
      const callback = given.at(-1);
      if (!/^exec(?:File)?$/.test(member) || typeof callback !== 'function') throw error;
      // Callers expect the failure of a command in the callback, as when it is not installed.
      process.nextTick(callback, error, '', '');
      return { on() {}, once() {}, kill() {}, unref() {} };
    };
  const known = { ...Object.fromEntries(members.map((one) => [one, refuse(one)])), ...idleValues };
  return new Proxy(known, {
    get(target, key): unknown {
      if (typeof key === 'symbol' || key in target) return Reflect.get(target, key);
      return ['__esModule', 'default', 'then'].includes(key) ? undefined : refuse(key);
    },
  });
}

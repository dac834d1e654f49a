/** The global variables of programs. */
import { runtime, running } from '../runtime.ts';
import { SimulatedBlob, SimulatedFile } from './web/blob.ts';
import { BroadcastChannel } from './web/broadcast-channel.ts';
import { simulatedConsole } from './console.ts';
import { simulatedDate } from './date.ts';
import { MessageChannel, MessagePort } from './web/message-channel.ts';
import { Crypto, CryptoKey, SubtleCrypto, webCrypto } from './crypto/index.ts';
import { webClient, webStreams } from './modules/web.ts';
import { locks } from './modules/refused.ts';
import { overlay } from './overlay.ts';
import { performance, performanceClasses } from './performance.ts';
import { simulatedProcess } from './process.ts';
import { refusal, refusing } from './refusal.ts';
import type { Running } from './running.ts';
import { markAsUncloneable, structuredClone } from './structured-clone.ts';
import { clearImmediate, clearTimeout, setImmediate, setInterval, setTimeout } from './timers.ts';
import { expectFunction } from './wrong-argument.ts';

/** Garbage collection is not deterministic, so programs never observe it. */
class KeptRef<Kind> {
  readonly #value: Kind;
  constructor(value: Kind) {
    this.#value = value;
    markAsUncloneable(this);
  }
  deref(): Kind {
    return this.#value;
  }
}
class SilentRegistry {
  constructor() {
    markAsUncloneable(this);
  }
  register(): void {}
  unregister(): boolean {
    return false;
  }
}

/**
 * Node compiles WebAssembly on threads. Here it is compiled synchronously. The types are declared
 * here because they are part of the DOM types, not Node's.
 */
interface Wasm {
  readonly Module: new (bytes: unknown) => object;
  readonly Instance: new (module: object, imports?: object) => object;
}
const wasm = (globalThis as unknown as { readonly WebAssembly: Wasm }).WebAssembly;
const simulatedWasm = Object.create(wasm, {
  ...Object.getOwnPropertyDescriptors(wasm),
  compile: { value: (bytes: unknown) => attempt(() => new wasm.Module(bytes)) },
  instantiate: {
    value: (what: unknown, imports?: object) =>
      attempt(() => {
        if (what instanceof wasm.Module) return new wasm.Instance(what, imports);
        const module = new wasm.Module(what);
        return { module, instance: new wasm.Instance(module, imports) };
      }),
  },
}) as object;

function attempt<Result>(work: () => Result): Promise<Result> {
  return new Promise((resolve) => resolve(work()));
}

function queueMicrotask(call: () => void): void {
  expectFunction('callback', call);
  const it = running();
  void Promise.resolve().then(() => {
    try {
      call();
    } catch (error) {
      it.fail(error);
    }
  });
}

class Navigator {
  readonly userAgent = 'Node.js/26';
  readonly hardwareConcurrency = 1;
  readonly language = 'en-US';
  readonly languages = Object.freeze(['en-US']);
  readonly platform = 'Linux x86_64';
  readonly locks = locks;
}

class Storage {
  get length(): number {
    throw refusal('sessionStorage.length is not simulated: use a Map');
  }
}
Object.assign(
  Storage.prototype,
  refusing('sessionStorage', 'getItem setItem removeItem clear key', 'use a Map'),
);

export const globals: Readonly<Record<string, unknown>> = {
  Blob: SimulatedBlob,
  BroadcastChannel,
  Crypto,
  CryptoKey,
  File: SimulatedFile,
  Date: simulatedDate,
  FinalizationRegistry: SilentRegistry,
  MessageChannel,
  MessagePort,
  Navigator,
  ...performanceClasses,
  Storage,
  SubtleCrypto,
  WeakRef: KeptRef,
  WebAssembly: simulatedWasm,
  clearImmediate,
  clearInterval: clearTimeout,
  clearTimeout,
  console: simulatedConsole,
  crypto: webCrypto,
  // As in Node without the flag --localstorage-file.
  localStorage: undefined,
  navigator: new Navigator(),
  performance,
  process: simulatedProcess,
  queueMicrotask,
  sessionStorage: Object.create(Storage.prototype),
  setImmediate,
  setInterval,
  setTimeout,
  structuredClone,
};

const ofStreams = ['ReadableStream', 'ReadableStreamDefaultReader', 'ReadableStreamBYOBReader'];
ofStreams.push('ReadableStreamBYOBRequest', 'ReadableByteStreamController');
ofStreams.push('ReadableStreamDefaultController', 'WritableStream', 'WritableStreamDefaultWriter');
ofStreams.push('WritableStreamDefaultController', 'TransformStream', 'ByteLengthQueuingStrategy');
ofStreams.push('TransformStreamDefaultController', 'CountQueuingStrategy', 'TextEncoderStream');
ofStreams.push('TextDecoderStream', 'CompressionStream', 'DecompressionStream');
const ofClients = ['fetch', 'Headers', 'Request', 'Response', 'FormData', 'WebSocket'];
ofClients.push('EventSource', 'CloseEvent', 'ErrorEvent', 'MessageEvent');

/** Globals that are loaded on first use, each with its loader. */
const lazyGlobals: ReadonlyMap<string, () => unknown> = new Map<string, () => unknown>([
  ...ofStreams.map((name) => [name, () => webStreams()[name as 'ReadableStream']] as const),
  ...ofClients.map((name) => [name, () => webClient()[name as 'Response']] as const),
]);

/** The names of the globals that differ between programs; see `exposeGlobal`. */
const exposed = new Set<string>();

/**
 * Makes `globalThis.x = 1` visible as bare `x`, through a getter that reads the current program.
 */
function exposeGlobal(name: PropertyKey): void {
  if (typeof name !== 'string' || exposed.has(name)) return;
  // A getter would take a built-in, such as `Promise`, away from all other programs.
  if (name in globalThis) return;
  exposed.add(name);
  Object.defineProperty(runtime.context, name, {
    configurable: true,
    get() {
      const own = runtime.current?.own.globals ?? {};
      return Object.hasOwn(own, name) ? own[name] : lazyGlobals.get(name)?.();
    },
    set(value: unknown) {
      Reflect.set(globalObject, name, value);
    },
  });
}

/** Lets a program replace a lazily loaded global, such as `fetch`. */
export function exposeLazyGlobals(): void {
  for (const name of lazyGlobals.keys()) exposeGlobal(name);
  commonNames = Object.keys(runtime.context);
}

const builtIn = new Set(Object.getOwnPropertyNames(globalThis));
let commonNames: readonly string[] = [];

/**
 * An assignment to an undeclared variable bypasses `globalObject`. This moves such variables to the
 * process that has just run. Those of shared packages stay, because all processes need them.
 */
export function claimGlobals(it: Running): void {
  if (it.own.isStrict === true) return;
  const names = Object.keys(runtime.context);
  if (names.length === commonNames.length) return;
  const isShared = it === it.startOptions.shared?.keeper;
  for (const name of names.filter((one) => !isShared && !commonNames.includes(one))) {
    if (name in Object.prototype || builtIn.has(name)) continue;
    it.own.globals[name] = runtime.context[name];
    if (Reflect.deleteProperty(globalThis, name)) exposeGlobal(name);
  }
  commonNames = Object.keys(runtime.context);
}

const isProgramGlobal = (key: PropertyKey) =>
  exposed.has(key as string) && !lazyGlobals.has(key as string);

/** The realm's global object, without the globals that programs have added. */
const common: object = new Proxy(globalThis, {
  get: (realm, key): unknown => (key === 'globalThis' ? globalObject : Reflect.get(realm, key)),
  has: (realm, key) => !isProgramGlobal(key) && key in realm,
  ownKeys: (realm) => Reflect.ownKeys(realm).filter((key) => !isProgramGlobal(key)),
  getOwnPropertyDescriptor(realm, key) {
    const get = lazyGlobals.get(key as string);
    if (get !== undefined) return { get, configurable: true };
    return isProgramGlobal(key) ? undefined : Reflect.getOwnPropertyDescriptor(realm, key);
  },
});

/** The current program's global object. Its own globals shadow those of the realm. */
export const globalObject: object = overlay(common, {
  read: () => runtime.current?.own.globals,
  write(key) {
    exposeGlobal(key);
    return running().own.globals;
  },
});

/**
 * The realm: a `vm` context with its own microtask queue, which uses Node's real built-in modules.
 * Its promises settle whenever one of its scripts ends, even while the host is inside a promise.
 */
import { createRequire } from 'node:module';
import { inspect } from 'node:util';
import { promiseHooks } from 'node:v8';
import vm from 'node:vm';
import type * as Inside from './inside/index.ts';
import type { Instance } from './inside/instance.ts';
import type { StartOptions, Program } from './inside/running.ts';
import { silentWorld, type World } from '../machine/part.ts';
import type { Bundle, InsideBundle } from './bundle-inside.ts';
import { newDisk } from '../machine/disk/disk.ts';
import { installProbes } from './coverage/index.ts';
import { patchCwd, patchHost } from './patches/install.ts';
import { asKeeper, enter, isolated, leave } from './patches/isolation.ts';
import { watch } from './patches/watched.ts';
import { linuxModules } from './platform/modules.ts';
import { mapForDebuggers, scriptName, sourceFrom, sourcePlace } from './source-places.ts';
import * as runtimeModule from './runtime.ts';
import { runtime } from './runtime.ts';

/**
 * Binary types have no literals, so the host's can be used. They then work with Buffer, zlib and
 * http.
 */
const binary = ['ArrayBuffer', 'SharedArrayBuffer', 'DataView', 'Atomics', 'Uint8Array'];
binary.push('Uint8ClampedArray', 'Uint16Array', 'Uint32Array', 'Int8Array', 'Int16Array');
binary.push('Int32Array', 'Float32Array', 'Float64Array', 'BigInt64Array', 'BigUint64Array');
binary.push('TextEncoder', 'TextDecoder', 'URL', 'URLSearchParams', 'atob', 'btoa', 'Buffer');
binary.push('AbortController', 'AbortSignal', 'EventTarget', 'Event', 'DOMException');
binary.push('CustomEvent', 'Float16Array', 'URLPattern', 'QuotaExceededError');
/** The host's error classes are used too, so that errors from Node's modules match them. */
const errors = ['Error', 'TypeError', 'RangeError', 'SyntaxError', 'ReferenceError', 'EvalError'];
errors.push('URIError', 'AggregateError');
/** Lookups on a context's global object are slow, so built-ins are passed as parameters too. */
const language = ['Object', 'Function', 'Array', 'Number', 'Boolean', 'String', 'Symbol'];
language.push('Promise', 'Map', 'Set', 'WeakMap', 'WeakSet', 'Math', 'JSON', 'Reflect', 'Proxy');
language.push('BigInt', 'RegExp', 'Intl', 'Iterator', 'parseInt');
language.push('parseFloat', 'isNaN', 'isFinite', 'encodeURIComponent', 'decodeURIComponent');
language.push('encodeURI', 'decodeURI', 'escape', 'unescape');
if ('Temporal' in globalThis) language.push('Temporal');

/** The parameters that a bundle gets each time it is evaluated. */
const given = ['exports', 'require', 'module', '__filename', '__dirname', '__loader'];

/**
 * Enough that Node's frames, whose number differs between versions, do not displace a program's.
 */
const FRAMES = 100;
const NOTHING = new vm.Script('');

type Names = Record<string, unknown>;
type Factory = (...names: unknown[]) => Program;

export { silentWorld };

export class Realm {
  private readonly context = vm.createContext({}, { microtaskMode: 'afterEvaluate' });
  /** V8 reads `stackTraceLimit` from this class for the errors that it throws. */
  private readonly OwnError = vm.runInContext('Error', this.context) as ErrorConstructor;
  readonly inside: typeof Inside;
  /** Names that are parameters of each bundle. */
  private readonly names: Names;
  private readonly script: vm.Script;
  private readonly compiled = new Map<string, Program>();

  constructor(inside: InsideBundle) {
    const { context } = this;
    runtime.context = context;
    runtime.sourcePlace = sourcePlace;
    runtime.sourceFrom = sourceFrom;
    installProbes(context);
    const host = globalThis as unknown as Names;
    const shared = Object.fromEntries([...binary, ...errors].map((name) => [name, host[name]]));
    const own = vm.runInContext(`({ ${language.join(', ')} })`, context) as Names;
    const load = createRequire(import.meta.url);
    // The exports of a module are getters, which are slower than the fields of a copy.
    const replaced = new Map([...linuxModules(), ['schism:runtime', { ...runtimeModule }]]);
    const require = (name: string): unknown =>
      replaced.get(name.replace(/^node:/, '')) ?? load(name);
    for (const name of errors) this.joinErrors(name);
    Object.assign(context, shared);
    const first = { ...own, ...shared, process };
    this.inside = this.evaluate(inside, first, require) as typeof Inside;
    const { globals, exposeLazyGlobals, globalObject, recognizeHostValues } = this.inside;
    recognizeHostValues(host as never);
    this.names = { ...own, ...shared, ...globals, global: globalObject, globalThis: globalObject };
    for (const [name, value] of Object.entries({ ...globals, global: globalObject })) {
      Object.defineProperty(context, name, { value, writable: true, configurable: true });
    }
    exposeLazyGlobals();
    runtime.loadPart = this.partLoader(inside);
    const step = () => runtime.current?.step();
    context['__step'] = step;
    // A lexical name is faster to look up than a property of the global object.
    vm.runInContext('const __turn = __step; delete globalThis.__step;', context);
    this.script = new vm.Script('__turn()', { filename: 'schism:turn' });
    patchHost(this.inside, context, own);
    Object.assign(runtime, { watch, asKeeper, claimGlobals: this.inside.claimGlobals });
    for (const one of [{ ...this.names }, inspect.defaultOptions]) watch(one);
  }

  /** Errors that V8 throws in the realm become instances of the host's class of that name. */
  private joinErrors(name: string): void {
    const Own = vm.runInContext(name, this.context) as ErrorConstructor;
    const Host = Reflect.get(globalThis, name) as ErrorConstructor;
    for (const key of Reflect.ownKeys(Own.prototype)) Reflect.deleteProperty(Own.prototype, key);
    Object.setPrototypeOf(Own.prototype, Host.prototype);
  }

  private evaluate(bundle: Bundle, names: Names, require: (name: string) => unknown): unknown {
    const factory = this.factory(bundle.code, bundle.file, Object.keys(names));
    const module = { exports: {} };
    factory(...Object.values(names))(module.exports, require, module, bundle.file, '/');
    return module.exports;
  }
  private factory(code: string, file: string, names: readonly string[], end = ''): Factory {
    // The innermost function lets a file declare names that it is also given.
    // As in Node, a `var` of such a name starts with the given value.
    const declared = new Set(
      code.match(/\bvar (?:exports|require|module)\b/g)?.map((one) => one.slice(4)),
    );
    const kept = [...declared].filter(
      (name) => !new RegExp(`\\b(?:const|let) ${name}\\b`).test(code),
    );
    const bound = ['exports', ...kept].join();
    const head = `return (${given.join()}) => function (${kept.join()})`;
    const text = `${head} {${code}\n}.bind(${bound})${end}`;
    // Unlike a script, this does not run microtasks, which matters in the middle of a tick.
    const how = { filename: file, parsingContext: this.context };
    const outer = vm.compileFunction(text, [...names], how) as Factory;
    // Each evaluation gets its own parameters, because a file may assign to one: `Promise = …`.
    return (...values) =>
      (...all) =>
        (outer(...values)(...all) as Program)();
  }

  /** Compiles a bundle once. Each incarnation of a program may evaluate it again. */
  compile(bundle: Bundle): Program {
    const { names, compiled } = this;
    const name = scriptName(bundle);
    const known = runtime.isInspected ? undefined : compiled.get(name);
    if (known !== undefined) return known;
    const factory = this.factory(bundle.code, name, Object.keys(names), mapForDebuggers(bundle));
    const program = factory(...Object.values(names));
    compiled.set(name, program);
    return program;
  }
  /** Creates a keeper: an instance on no node, which evaluates the code that incarnations share. */
  createKeeper(startOptions: Partial<StartOptions> = {}): Instance {
    const hosts = { address: () => null, node: () => null };
    const who = { id: 'packages', program() {}, shared: null, seed: 1, hosts, env: {}, args: [] };
    const it = this.create(
      { ...who, file: '/app', disk: newDisk(), folders: [], ...startOptions },
      silentWorld,
    );
    it.wall = Date.UTC(2026, 0, 1);
    return it;
  }
  private partLoader({ parts: bundles }: InsideBundle): (name: string) => unknown {
    const parts = new Map<string, unknown>();
    return (name) => {
      if (!parts.has(name)) {
        // During its evaluation a part may check for its own globals, which must not load it again.
        parts.set(name, null);
        runtimeModule.asHost(() => {
          runtime.current = this.createKeeper();
          parts.set(name, this.evaluate(bundles.get(name) as Bundle, this.names, this.inside.find));
          watch(parts.get(name));
        });
      }
      return parts.get(name);
    };
  }

  create(startOptions: StartOptions, world: World): Instance {
    return new this.inside.Instance(startOptions, world);
  }

  /** Runs one tick of a program at the given clock times: `act`, and all callbacks that follow. */
  run(it: Instance, wall: number, steady: number, act: () => void): void {
    if (it.end === null) isolated(() => this.runTick(it, wall, steady, act));
  }
  private runTick(it: Instance, wall: number, steady: number, act: () => void): void {
    it.begin(wall, steady, act);
    const before = runtime.current;
    const { stackTraceLimit } = Error;
    Error.stackTraceLimit = this.OwnError.stackTraceLimit = it.stacks === 'captured' ? FRAMES : 0;
    enter(it);
    patchCwd();
    runtime.current = runtime.last = it;
    try {
      do {
        this.script.runInContext(this.context);
        if (it.own.contexts.length > 0) this.settleContexts(it.own.contexts);
        if (it.hasTicks || !it.isBusy) continue;
        // An immediate is next, and Node reports unhandled rejections before it.
        runtime.current = before;
        this.findRejections();
        runtime.current = it;
      } while (it.isBusy);
      it.flush();
    } finally {
      runtime.current = before;
      Error.stackTraceLimit = stackTraceLimit;
      leave(it);
    }
    this.findRejections();
    if (it.isBusy || it.pendingOutput.length > 0) this.run(it, wall, steady, () => {});
    else if (it.isDone) this.run(it, wall, steady, () => it.leave());
  }
  /** A reaction in one context may queue one in another, so this loops until none has run. */
  private settleContexts(contexts: readonly vm.Context[]): void {
    let hasRun = true;
    const stop = promiseHooks.onBefore(() => (hasRun = true)) as () => void;
    try {
      while (hasRun) {
        hasRun = false;
        for (const context of [...contexts, this.context]) NOTHING.runInContext(context);
      }
    } finally {
      stop();
    }
  }
  /** Node looks for unhandled rejections whenever its `nextTick` and microtask queues are empty. */
  private findRejections(): void {
    const before = runtime.settling;
    runtime.settling = true;
    try {
      (process as unknown as { _tickCallback?(): void })._tickCallback?.();
    } finally {
      runtime.settling = before;
      if (!before) runtime.settled();
    }
  }
}

/**
 * `require` and `import.meta`. A file is evaluated once per process, or only once if it is shared.
 */
import { posix } from 'node:path';
import { running, runtime } from '../runtime.ts';
import { power } from './math/index.ts';
import { findOnDisk } from './fs/modules.ts';
import { findSubstitute, guardDriver, packageAt, removeKnownState } from './packages/index.ts';
import { addOnProblem } from './packages/unsupported.ts';
import { refusal } from './refusal.ts';
import type { Module, Shared, Source } from './running.ts';

let builtin: (name: string) => unknown = () => undefined;
/** Registers the function that finds Node's built-in modules. */
export function nameBuiltins(find: typeof builtin): void {
  builtin = find;
}

const namespaces = new WeakSet();

/** The folders in which Node looks for the packages of a file in `folder`. */
export function lookupPaths(folder: string): string[] {
  const above = posix.dirname(folder);
  const own = folder.endsWith('/node_modules') ? [] : [posix.join(folder, 'node_modules')];
  return above === folder ? own : [...own, ...lookupPaths(above)];
}

/** The property `require.cache`. Shared code sees the cache of the process that calls it. */
export const CACHE: PropertyDescriptor = {
  configurable: true,
  get() {
    const { own } = running();
    own.mayStub ||= !own.isLoadingPackage;
    return own.cache;
  },
  // Node goes on with its own cache after an assignment.
  set() {},
};

/** The module functions of one file. Converted code refers to this object as `__loader`. */
export class Loader {
  private readonly place: string;
  private ownMeta: object | undefined;
  readonly require: { (name: string): unknown; resolve(name: string): string };

  constructor(place: string) {
    this.place = place;
    const require = (name: string) => this.load(name);
    const resolve = (name: string, { paths = [] }: { readonly paths?: string[] } = {}): string => {
      if (builtin(name) !== undefined) return name;
      const { shared } = running().startOptions;
      const starts = paths.map((folder) => posix.resolve(folder, 'index.js'));
      const start = starts.find((one) => shared?.sources.resolve(name, one)) ?? starts[0];
      return (start === undefined ? this : this.at(start)).find(name).place;
    };
    resolve.paths = (name: string) =>
      builtin(name) === undefined ? lookupPaths(posix.dirname(place)) : null;
    require.resolve = resolve;
    Object.defineProperty(require, 'cache', CACHE);
    require.extensions = { '.js': require, '.json': require };
    require.main = running().own.main;
    this.require = require;
  }
  import(given: unknown): unknown {
    return this.load(String(given), 'import:');
  }
  /** `import()` in code that was not converted. */
  async importLater(given: unknown): Promise<unknown> {
    await Promise.resolve();
    const exports = this.import(given) as object;
    return namespaces.has(exports) ? exports : { ...exports, default: exports };
  }
  /** The `Function` constructor, with an `import()` that resolves relative to this file. */
  get Function(): (...texts: string[]) => unknown {
    const importLater = (name: unknown) => this.importLater(name);
    return function (...texts) {
      const body = texts.pop()?.replaceAll(/\bimport\(/g, '__import(');
      const source = `return function anonymous(${texts.join()}) {\n${body}\n}`;
      // oxlint-disable-next-line no-implied-eval -- the program itself called Function
      return (Function('__import', source) as (load: unknown) => unknown)(importLater);
    };
  }
  private load(name: string, how = ''): unknown {
    const module = name.startsWith('.') ? undefined : builtin(name);
    const cache = runtime.current?.own.cache;
    if (module === undefined) {
      const source = this.find(name, how);
      const cached = how !== '' && source.isModern ? undefined : cache?.[source.place];
      return cached ? cached.exports : load(source, this.place);
    }
    const stub = how === '' && !name.startsWith('node:') ? cache?.[name] : undefined;
    if (stub) return stub.exports;
    const guarded = runtime.current?.startOptions.guardModule?.(name, module);
    return guarded ?? guardDriver(name, module, this.place);
  }
  at(place: string): Loader {
    return new Loader(place);
  }
  isModern(exports: object): boolean {
    return namespaces.has(exports);
  }
  get power(): typeof power {
    return power;
  }
  get meta(): object {
    const { place: filename } = this;
    const url = new URL(`file://${filename}`).href;
    const resolve = (name: string) => {
      if (builtin(name) !== undefined) return name.replace(/^(?:node:)?/, 'node:');
      return new URL(/^[./]/.test(name) ? name : this.find(name).place, url).href;
    };
    const main = filename === running().startOptions.file;
    return (this.ownMeta ??= { url, filename, dirname: posix.dirname(filename), main, resolve });
  }
  private find(name: string, how = ''): Source {
    const source =
      resolveAt(how + name, this.place) ??
      findAlias(name, this.place) ??
      findOnDisk(name, this.place);
    if ((source?.place ?? name).endsWith('.node')) {
      const addOn = addOnName(source?.place ?? name, this.place);
      running().own.refusedAddOn = addOn;
      throw refusal(addOnProblem(addOn));
    }
    if (source !== null) return source;
    const code = `${how === '' ? '' : 'ERR_'}MODULE_NOT_FOUND`;
    const error = new Error(`Cannot find module '${name}'\nRequire stack:\n- ${this.place}`);
    throw Object.assign(error, { code, requireStack: [this.place] });
  }
}

const resolveAt = (name: string, place: string): Source | null =>
  running().startOptions.shared?.sources.resolve(name, place) ?? null;

let isAskingHook = false;

/** Looks in NODE_PATH, and then calls the hook that packages such as module-alias install. */
function findAlias(name: string, place: string): Source | null {
  if (/^[./]/.test(name) || isAskingHook) return null;
  const { NODE_PATH } = running().own.process['env'] as NodeJS.ProcessEnv;
  for (const folder of NODE_PATH?.split(':') ?? []) {
    const found = resolveAt(posix.resolve(folder, name), place);
    if (found !== null) return found;
  }
  const module = builtin('module') as { _resolveFilename(name: string, parent: object): string };
  const parent = { id: place, filename: place, paths: lookupPaths(posix.dirname(place)) };
  isAskingHook = true;
  try {
    return resolveAt(module._resolveFilename(name, parent), place);
  } catch {
    return null;
  } finally {
    isAskingHook = false;
  }
}

/** Helpers such as `bindings` load the add-on of another package, whose name is in the path. */
function addOnName(file: string, parent: string): string {
  const owner = packageAt(file);
  const isPlatformBuild = /-(?:linux|darwin|win32)/.test(owner ?? '');
  return (isPlatformBuild ? null : owner) ?? packageAt(parent) ?? posix.basename(file);
}

/** Returns the exports of a file, and evaluates it if necessary. `parent` is the importing file. */
export function load(source: Source, parent: string): unknown {
  const substitute = findSubstitute(source);
  if (substitute !== undefined) return substitute;
  const it = running();
  const { keeper, packages, watch } = it.startOptions.shared as Shared;
  const { cache, mayStub, sharedPackages } = it.own;
  const isSharable = source.package !== null && packages.has(source.package);
  const isShared =
    source.isOurs || (isSharable && (!mayStub || sharedPackages.has(source.package)));
  const owner = isShared && keeper !== null ? keeper : it;
  const { files, isLoadingPackage, refusals } = owner.own;
  const isEvicted = owner === it && !source.isModern && !(source.place in cache);
  if (!files.has(source) || isEvicted) {
    const work = () => void evaluate(source, parent);
    // A shared file is evaluated in the keeper, so that no process can tell that it was the first.
    runtime.current = owner;
    owner.own.isLoadingPackage = source.package !== null;
    try {
      if (owner !== it) runtime.asKeeper(owner, work);
      else if (watch === null) work();
      else watch(source, work);
    } catch (error) {
      files.delete(source);
      delete owner.own.cache[source.place];
      if (source.package === null || isLoadingPackage || owner.own.refusals === refusals)
        throw error;
      // The package failed after using an unsupported feature, which its own error may not mention.
      runtime.current = it;
      const wasLoading = it.own.isLoadingPackage && it !== owner;
      // The entry file of an installed application probes for add-ons as any package does.
      const isProbe = it.own.main?.loaded === false && packageAt(parent) !== null;
      it.own.isLoadingPackage = wasLoading || isProbe;
      const refused = refusal(owner.own.refused ?? '');
      it.own.isLoadingPackage = wasLoading;
      throw refused;
    } finally {
      runtime.current = it;
      owner.own.isLoadingPackage = isLoadingPackage;
    }
  }
  const module = files.get(source) as Module;
  if (source.isModern) namespaces.add(module.exports as object);
  if (owner !== it) sharedPackages.add(source.package);
  // The entry only inherits from a shared module, so that a stub in it stays in this process.
  if (owner !== it && !source.isModern) cache[source.place] = Object.create(module) as Module;
  return module.exports;
}

/** Evaluates a file. The main file has no parent, and may return a promise. */
export function evaluate(source: Source, parent: string | null): unknown {
  const { own } = running();
  const { place } = source;
  const path = posix.dirname(place);
  let paths: string[] | undefined;
  const module: Module = {
    id: parent === null ? '.' : place,
    filename: place,
    path,
    exports: {},
    loaded: false,
    parent: parent === null ? null : { id: parent, filename: parent },
    children: [],
    get paths() {
      return (paths ??= lookupPaths(path));
    },
    set paths(next: string[]) {
      paths = next;
    },
    require: (name: string) => loader.require(name),
  };
  if (parent === null) own.main = module;
  own.files.set(source, module);
  if (!source.isModern) own.cache[place] = module;
  const loader = new Loader(place);
  const compiled = source.compiled();
  own.isStrict &&= source.isModern;
  const result = compiled(module.exports, loader.require, module, place, path, loader);
  module.loaded = true;
  removeKnownState(source, module);
  runtime.onEvaluate?.(source, module);
  return result;
}

/**
 * `require` and `import.meta`. A file is evaluated once per process, or only once if it is shared.
 */
import { posix } from 'node:path';
import { running, runtime } from '../runtime.ts';
import { power } from './math/index.ts';
import { findOnDisk, isOverwritten } from './fs/modules.ts';
import { extensions, isHook, noteHooks } from './loader-hooks.ts';
import {
  createModule,
  lookupPaths,
  ModuleClass,
  REQUIRE_CACHE,
  takeShared,
} from './module-cache.ts';
import { findSubstitute, guardDriver, packageAt } from './packages/index.ts';
import { addOnProblem } from './packages/unsupported.ts';
import { refusal } from './refusal.ts';
import type { Module, Shared, Source } from './running.ts';

let builtin: (name: string) => unknown = () => undefined;
/** Registers the function that finds Node's built-in modules. */
export function nameBuiltins(find: typeof builtin): void {
  builtin = find;
}

const namespaces = new WeakSet();
const PASSING = [Symbol(), Symbol()];

/** The module functions of one file. Converted code refers to this object as `__loader`. */
export class Loader {
  private readonly place: string;
  private ownMeta: object | undefined;
  private readonly isOfPackage: boolean;
  /** All processes share its module. */
  private readonly isShared: boolean;
  /** It is an ES module, whose import statements have become calls of `require`. */
  isConverted = false;
  readonly module: Module;
  readonly require: {
    (name: string): unknown;
    resolve(name: string): string;
    main: Module | undefined;
  };

  constructor(place: string, parent?: Module | null) {
    const it = running();
    this.place = place;
    this.isOfPackage = place.includes('/node_modules/');
    this.isShared = it === it.startOptions.shared?.keeper;
    const usual = (name: string) =>
      this.isConverted ? this.load(name) : required(this.load(name));
    const module = createModule(place, parent, usual);
    this.module = module;
    const require = (name: string) =>
      module.require === usual ? usual(name) : module.require(name);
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
    Object.defineProperty(require, 'cache', REQUIRE_CACHE);
    require.extensions = extensions;
    require.main = it.own.main;
    this.require = require;
  }
  importStatement(name: string): unknown {
    return this.load(name);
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
    if (!this.isOfPackage && cache !== undefined) noteHooks();
    if (module === undefined) {
      const source = this.find(name, how);
      const cached = how !== '' && source.isModern ? undefined : cache?.[source.place];
      const exports = cached ? cached.exports : load(source, this.module);
      this.addChild(running().own.cache[source.place] as Module | undefined);
      return exports;
    }
    const stub = how === '' && !name.startsWith('node:') ? cache?.[name] : undefined;
    if (stub) return stub.exports;
    const guarded = runtime.current?.startOptions.guardModule?.(name, module);
    return guarded ?? guardDriver(name, module, this.place);
  }
  private addChild(child: Module | undefined): void {
    const { children, loaded } = this.module;
    // What a shared module requires later depends on earlier runs.
    if (!child || (this.isShared && loaded) || children.includes(child)) return;
    children.push(child);
  }
  at(place: string): Loader {
    return new Loader(place);
  }
  isModern(exports: object): boolean {
    return namespaces.has(exports);
  }
  /** Deleting any property but the last makes a hash table of the prototype, until it is used. */
  expectMethods({ prototype }: { readonly prototype: object }): void {
    for (const key of PASSING) Reflect.defineProperty(prototype, key, { configurable: true });
    for (const key of PASSING) Reflect.deleteProperty(prototype, key);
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
    const shipped = resolveAt(how + name, this.place);
    if (shipped !== null && !this.isOfPackage) noteRedirect(name, this.place, shipped);
    const source =
      (shipped && asOnDisk(shipped)) ?? findAlias(name, this.place) ?? findOnDisk(name, this.place);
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

/** An ES module may say what `require` returns for it, with an export of this name. */
function required(exports: unknown): unknown {
  const isChosen = namespaces.has(exports as object) && 'module.exports' in (exports as object);
  return isChosen ? Reflect.get(exports as object, 'module.exports') : exports;
}

const resolveAt = (name: string, place: string): Source | null =>
  running().startOptions.shared?.sources.resolve(name, place) ?? null;

/** The process may have written another text over a file of the project. */
function asOnDisk(shipped: Source): Source {
  const { place } = shipped;
  if (shipped.package !== null || shipped.isOurs || !isOverwritten(place)) return shipped;
  return findOnDisk(place, place) ?? shipped;
}

let isAskingHook = false;

/** Looks in NODE_PATH, and then asks the hook that packages such as module-alias install. */
function findAlias(name: string, place: string): Source | null {
  if (/^[./]/.test(name) || isAskingHook) return null;
  const { NODE_PATH } = running().own.process['env'] as NodeJS.ProcessEnv;
  for (const folder of NODE_PATH?.split(':') ?? []) {
    const found = resolveAt(posix.resolve(folder, name), place);
    if (found !== null) return found;
  }
  return askHook(name, place);
}

/** The hook decides only names that no file has, so it is ignored if it redirects another. */
function noteRedirect(name: string, place: string, found: Source): void {
  if (isAskingHook || !isHook(Reflect.get(ModuleClass, '_resolveFilename'))) return;
  const wanted = askHook(name, place);
  if (wanted === null || wanted === found || wanted === resolveAt(name, place)) return;
  running().own.ignoredHook ??= 'Module._resolveFilename';
}

function askHook(name: string, place: string): Source | null {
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
export function load(source: Source, from: Module | string): unknown {
  const substitute = findSubstitute(source);
  if (substitute !== undefined) return substitute;
  const it = running();
  const { keeper, packages } = it.startOptions.shared as Shared;
  const { cache, mayStub, sharedEntries, sharedPackages } = it.own;
  const parent = typeof from === 'string' ? new Loader(from).module : from;
  // A process that has deleted a shared file from its cache wants to evaluate it again.
  const isDeleted = sharedEntries.has(source.place) && !(source.place in cache);
  const isSharable = source.package !== null && packages.has(source.package) && !isDeleted;
  const isShared =
    source.isOurs || (isSharable && (!mayStub || sharedPackages.has(source.package)));
  const owner = isShared && keeper !== null ? keeper : it;
  const { files, isLoadingPackage, refusals } = owner.own;
  const isEvicted = owner === it && !source.isModern && !(source.place in cache);
  if (!files.has(source) || isEvicted) {
    const work = () => void evaluate(source, owner === it ? parent : parent.filename);
    // A shared file is evaluated in the keeper, so that no process can tell that it was the first.
    runtime.current = owner;
    owner.own.isLoadingPackage = source.package !== null;
    try {
      if (owner !== it) runtime.asKeeper(owner, work);
      else work();
    } catch (error) {
      files.delete(source);
      delete owner.own.cache[source.place];
      if (source.package === null || isLoadingPackage || owner.own.refusals === refusals)
        throw error;
      // The package failed after using an unsupported feature, which its own error may not mention.
      runtime.current = it;
      const wasLoading = it.own.isLoadingPackage && it !== owner;
      // The entry file of an installed application probes for add-ons as any package does.
      const isProbe = it.own.main?.loaded === false && packageAt(parent.filename) !== null;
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
  if (owner !== it && !source.isModern) takeShared(it, module, parent);
  return module.exports;
}

/** Evaluates a file. The main file has no parent, and may return a promise. */
export function evaluate(source: Source, parent: Module | string | null): unknown {
  const { own } = running();
  const { place } = source;
  const loader = new Loader(place, typeof parent === 'string' ? new Loader(parent).module : parent);
  const { module, require } = loader;
  if (parent === null) own.main = module;
  require.main = own.main;
  own.files.set(source, module);
  if (!source.isModern) own.cache[place] = module;
  const compiled = source.compiled();
  loader.isConverted = source.isModern;
  own.isStrict &&= source.isModern;
  const result = compiled(module.exports, require, module, place, posix.dirname(place), loader);
  module.loaded = true;
  runtime.onEvaluate?.(source, module);
  return result;
}

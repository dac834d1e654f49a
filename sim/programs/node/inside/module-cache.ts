/** The objects `module`, and `require.cache`, which has them by file. */
import { posix } from 'node:path';
import { running } from '../runtime.ts';
import { packageAt } from './packages/index.ts';
import type { Module, Running } from './running.ts';

/** The folders in which Node looks for the packages of a file in `folder`. */
export function lookupPaths(folder: string): string[] {
  const above = posix.dirname(folder);
  const own = folder.endsWith('/node_modules') ? [] : [posix.join(folder, 'node_modules')];
  return above === folder ? own : [...own, ...lookupPaths(above)];
}

/** The class that `node:module` exports. */
export const ModuleClass = function Module(this: object, id = '', parent?: object): void {
  const place = { id, path: posix.dirname(id), filename: null, parent };
  Object.assign(this, { ...place, exports: {}, loaded: false, children: [], paths: [] });
};

/** As in Node, `parent` and `require` are not among the keys of a module. */
const unlisted = (value: unknown): PropertyDescriptor => ({
  value,
  writable: true,
  configurable: true,
});

/** The module of the file at `place`, before its evaluation. The main file has no parent. */
export function createModule(
  place: string,
  parent: Module | null | undefined,
  require: Module['require'],
): Module {
  const path = posix.dirname(place);
  let paths: string[] | undefined;
  const module = {
    __proto__: ModuleClass.prototype as object,
    id: parent === null ? '.' : place,
    path,
    exports: {},
    filename: place,
    loaded: false,
    children: [],
    get paths() {
      return (paths ??= lookupPaths(path));
    },
    set paths(next: string[]) {
      paths = next;
    },
  };
  const hidden = { parent: unlisted(parent), require: unlisted(require) };
  return Object.defineProperties(module, hidden) as unknown as Module;
}

/**
 * Puts a shared module into the cache of a process. The entry only inherits from the module, so
 * that a stub in it stays in this process.
 */
export function takeShared({ own }: Running, module: Module, parent: Module): Module {
  const entry = Object.create(module, { parent: unlisted(parent) }) as Module;
  own.cache[module.filename] = entry;
  own.sharedEntries.set(module.filename, entry);
  own.sharedPackages.add(packageAt(module.filename));
  return entry;
}

/**
 * Adds the files that shared modules have required. That would slow down the start of every
 * process, so it waits until the process looks at its cache.
 */
function completeCache(it: Running): void {
  const { cache, sharedEntries } = it.own;
  for (const entry of sharedEntries.values()) {
    if (Object.hasOwn(entry, 'children')) continue;
    const children = entry.children.filter(({ filename }) => packageAt(filename) !== null);
    entry.children = children.map(
      (child) =>
        (cache[child.filename] as Module | undefined) ??
        sharedEntries.get(child.filename) ??
        takeShared(it, child, entry),
    );
  }
}

function currentCache(): object {
  const it = running();
  it.own.mayStub ||= !it.own.isLoadingPackage;
  completeCache(it);
  return it.own.cache;
}

/** Shared code sees the cache of the process that calls it. Node ignores an assignment. */
export const REQUIRE_CACHE: PropertyDescriptor = {
  configurable: true,
  get: currentCache,
  set() {},
};

/** The property `Module._cache`, whose assignment replaces the cache. */
export const MODULE_CACHE: PropertyDescriptor = {
  configurable: true,
  get: currentCache,
  set(cache: Running['own']['cache']) {
    currentCache();
    running().own.cache = cache;
  },
};

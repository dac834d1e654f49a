/** node:module and node:vm. Node's versions would expose the real modules or the real clock. */
import module from 'node:module';
import vm from 'node:vm';
import { running, runtime } from '../../runtime.ts';
import { Loader } from '../loader.ts';
import { extensions, registerHooks } from '../loader-hooks.ts';
import { setPrimitiveDefaults } from '../locale.ts';
import { installMath } from '../math/index.ts';
import { lookupPaths, MODULE_CACHE, ModuleClass } from '../module-cache.ts';
import { advise, refusing } from '../refusal.ts';
import { hasTemporal } from '../temporal.ts';
import { expectType } from '../wrong-argument.ts';

function createRequire(from: string | URL): Loader['require'] {
  const place = decodeURI(new URL(from, 'file:///').pathname);
  return new Loader(place.endsWith('/') ? `${place}index.js` : place).require;
}

interface Loaded {
  readonly id: string;
  readonly filename: string | null;
}

const requireFor = (parent?: Partial<Loaded> | null) =>
  createRequire(parent?.filename || running().startOptions.file);
Object.assign(ModuleClass.prototype as object, {
  require(this: Loaded, name: string) {
    return requireFor(this)(name);
  },
  ...refusing('Module.prototype', 'load _compile', 'use require, import or node:vm'),
});

const WRAPPER = ['(function (exports, require, module, __filename, __dirname) { ', '\n});'];

export const moduleModule = Object.assign(ModuleClass, {
  Module: ModuleClass,
  SourceMap: module.SourceMap,
  createRequire,
  _load: (name: string, parent?: Loaded) => requireFor(parent)(name),
  _resolveFilename: (name: string, parent?: Loaded) => requireFor(parent).resolve(name),
  _nodeModulePaths: lookupPaths,
  _extensions: extensions,
  _pathCache: {},
  globalPaths: [],
  builtinModules: [...module.builtinModules],
  isBuiltin: module.isBuiltin,
  wrapper: [...WRAPPER],
  wrap: (code: string) => WRAPPER.join(code),
  // Tracers call this at startup, and the service works without them.
  register: () => advise('module.register is not simulated: its hooks have no effect'),
  // Imports of Node's modules always see the current exports.
  syncBuiltinESMExports() {},
  findSourceMap: () => undefined,
  registerHooks,
  constants: module.constants,
  enableCompileCache: () => ({ status: module.constants.compileCacheStatus.DISABLED }),
  flushCompileCache() {},
  getCompileCacheDir: () => undefined,
  // Stacks always name the lines of the sources.
  getSourceMapsSupport: () => ({ enabled: true, nodeModules: true, generatedCode: false }),
  setSourceMapsSupport: (isOn: unknown) => expectType('enabled', 'boolean', isOn),
  ...refusing('module', 'findPackageJSON', 'use require.resolve'),
  ...refusing('module', 'stripTypeScriptTypes', 'import the TypeScript file'),
});

Object.defineProperty(moduleModule, '_cache', MODULE_CACHE);

type Sandbox = Record<string, unknown>;
const MARK = '__simulated';

/** A new context uses the program's own clock and random numbers. */
function createContext(sandbox: Sandbox = {}, options?: object): Sandbox {
  const made = vm.createContext(sandbox, { ...options, microtaskMode: 'afterEvaluate' });
  if (MARK in made) return made;
  Object.defineProperty(made, MARK, { value: Math.random, configurable: true });
  running().own.contexts.push(made);
  vm.runInContext(`Math.random = ${MARK}`, made);
  installMath(made);
  const primitives =
    '({ BigInt: 0n.constructor, Number: (0).constructor, String: "".constructor })';
  setPrimitiveDefaults(vm.runInContext(primitives, made) as typeof globalThis);
  for (const [name, value] of Object.entries({ Date, Intl, ...(hasTemporal && { Temporal }) })) {
    if (name in made) continue;
    Object.defineProperty(made, name, { value, writable: true, configurable: true });
  }
  return made;
}

class Script extends vm.Script {
  override runInThisContext(options?: object): unknown {
    return this.runInContext(runtime.context, options);
  }
  override runInNewContext(sandbox?: Sandbox, options?: object): unknown {
    return this.runInContext(createContext(sandbox), options);
  }
}

export const vmModule = {
  ...vm,
  Script,
  createContext,
  createScript: (code: string, options?: object) => new Script(code, options),
  ...refusing('vm', 'measureMemory', 'all simulated programs share one real heap'),
  runInThisContext: (code: string, options?: object): unknown =>
    vm.runInContext(code, runtime.context, options),
  runInNewContext: (code: string, sandbox?: Sandbox, options?: object): unknown =>
    vm.runInContext(code, createContext(sandbox), options),
  compileFunction: (code: string, names: string[] = [], options: object = {}) =>
    vm.compileFunction(code, names, { parsingContext: runtime.context, ...options }),
};

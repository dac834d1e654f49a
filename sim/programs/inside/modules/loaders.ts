/** node:module and node:vm: each of these would lead back to the real modules or the real clock. */
import module from 'node:module';
import vm from 'node:vm';
import { running, turn } from '../../turn.ts';
import { Loader } from '../loader.ts';

function createRequire(from: string | URL): (name: string) => unknown {
  const place = decodeURI(new URL(from, 'file:///').pathname);
  return new Loader(place.endsWith('/') ? `${place}index.js` : place).require;
}

function Module(): void {}
export const moduleModule = Object.assign(Module, {
  Module,
  createRequire,
  _load: (name: string) => createRequire(running().birth.file)(name),
  _resolveFilename: (name: string) => name,
  _nodeModulePaths: () => [],
  _extensions: {},
  _cache: {},
  builtinModules: module.builtinModules,
  isBuiltin: module.isBuiltin,
  register() {},
  syncBuiltinESMExports() {},
  findSourceMap: () => undefined,
  enableCompileCache() {},
});

type Sandbox = Record<string, unknown>;
const MARK = '__simulated';

/** A new context has the program's own clock and chance. */
function createContext(sandbox: Sandbox = {}, options?: object): Sandbox {
  const made = vm.createContext(sandbox, options);
  if (MARK in made) return made;
  Object.defineProperty(made, MARK, { value: Math.random, configurable: true });
  vm.runInContext(`Math.random = ${MARK}`, made);
  return Object.assign(made, { Date });
}

class Script extends vm.Script {
  override runInThisContext(options?: object): unknown {
    return this.runInContext(turn.context, options);
  }
  override runInNewContext(sandbox?: Sandbox, options?: object): unknown {
    return this.runInContext(createContext(sandbox), options);
  }
}

export const vmModule = {
  ...vm,
  Script,
  createContext,
  runInThisContext: (code: string, options?: object): unknown =>
    vm.runInContext(code, turn.context, options),
  runInNewContext: (code: string, sandbox?: Sandbox, options?: object): unknown =>
    vm.runInContext(code, createContext(sandbox), options),
  compileFunction: (code: string, names: string[] = [], options: object = {}) =>
    vm.compileFunction(code, names, { parsingContext: turn.context, ...options }),
};

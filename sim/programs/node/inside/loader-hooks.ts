/** Notices hooks into Node's loader. This loader calls none, so the verdict must tell of them. */
import { running } from '../runtime.ts';
import { ModuleClass } from './module-cache.ts';
import { overlay, perProcess } from './overlay.ts';
import type { Running } from './running.ts';

function loadFile(): void {}
const usualExtensions = { '.js': loadFile, '.json': loadFile, '.node': loadFile };

/** `require.extensions` and `Module._extensions`. */
export const extensions: object = overlay(usualExtensions);

interface Hook {
  readonly name: string;
  /** The values that a program replaces to install it. */
  readonly read: () => readonly unknown[];
  /** These packages only trace or compile with it, and a program works without that. */
  readonly harmless: readonly string[];
}

const ofClass = (name: string) => (): unknown[] => [Reflect.get(ModuleClass, name)];
const ofPrototype = (name: string) => (): unknown[] => [Reflect.get(ModuleClass.prototype, name)];
const COMPILERS = ['ts-node', 'tsx', 'pirates', 'source-map-support', 'v8-compile-cache'];

const HOOKS: readonly Hook[] = [
  { name: 'Module._load', read: ofClass('_load'), harmless: [] },
  {
    name: 'Module.prototype.require',
    read: ofPrototype('require'),
    harmless: ['require-in-the-middle', 'dd-trace', 'next'],
  },
  { name: 'Module.prototype._compile', read: ofPrototype('_compile'), harmless: COMPILERS },
  { name: 'Module.wrap', read: ofClass('wrap'), harmless: [] },
  {
    name: 'require.extensions',
    read: () => Object.values(running().own.patches.get(usualExtensions) ?? {}),
    harmless: COMPILERS,
  },
];

const originals = new Set<unknown>([loadFile]);

/** Called once `node:module` is complete, before any program runs. */
export function rememberOriginals(): void {
  for (const owner of [ModuleClass, ModuleClass.prototype as object]) {
    for (const value of Object.values(owner)) originals.add(value);
  }
}

export const isHook = (value: unknown): boolean => !originals.has(value);

/** Called when a file of the project loads a module. */
export function noteHooks(): void {
  const it = running();
  for (const { name, read, harmless } of HOOKS) {
    if (!read().some(isHook)) continue;
    if (!perProcess(`hook ${name}`, () => hasLoaded(it, harmless))) it.own.ignoredHook ??= name;
  }
}

const TRACERS = ['import-in-the-middle', 'require-in-the-middle', 'dd-trace'];

/** `module.registerHooks` */
export function registerHooks(): { deregister(): void } {
  const it = running();
  it.own.changes++;
  if (!hasLoaded(it, [...TRACERS, ...COMPILERS])) it.own.ignoredHook ??= 'module.registerHooks';
  return { deregister() {} };
}

function hasLoaded({ own, startOptions }: Running, packages: readonly string[]): boolean {
  const shared = startOptions.shared?.keeper?.own.files.keys() ?? [];
  return [...own.files.keys(), ...shared].some((file) => packages.includes(file.package ?? ''));
}

/**
 * Loads the bundle that is behind every entry point (scripts/bundle). Node's own `require` keeps
 * one instance of this module for each thread, so a thread has one copy of Schism.
 */
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { compile } from './code-cache.ts';
import type { Bundle } from './index.ts';
import { mapStacks } from './stacks.ts';

/** The modules that can be loaded, by their source paths without the extension. */
type Modules = Readonly<Record<string, () => unknown>>;
type Factory = (...given: unknown[]) => Modules;

interface Hooks {
  install(folder: string): Promise<void>;
}

export interface Layout {
  /** The folder of the bundle and its entry files. */
  readonly folder: string;
  /** The folder and extension of the separate modules, in which `import.meta` points. */
  readonly modules: string;
  readonly extension: string;
  /** In a checkout, the module hooks that resolve `schism` for the user's modules. */
  readonly hooks?: string;
}

export class Loader implements Bundle {
  readonly folder: URL;
  private readonly layout: Layout;
  private readonly file: string;
  private readonly require: NodeJS.Require;
  private modules: Modules | undefined;
  private hooksInstalled: Promise<void> | undefined;

  constructor(layout: Layout) {
    this.layout = layout;
    this.folder = pathToFileURL(`${layout.folder}/`);
    this.file = join(layout.folder, 'bundle.cjs');
    this.require = createRequire(this.file);
  }

  /** The first call's `purpose` selects the code cache: a smaller one is faster to read. */
  load(name: string, purpose = 'api'): unknown {
    if (this.modules !== undefined) return this.exportsOf(name);
    // Node applies a source map only to what it has loaded itself.
    const compiled = process.sourceMapsEnabled ? null : compile(this.file, purpose);
    mapStacks(this.file);
    const factory = (compiled?.value ?? this.require(this.file)) as Factory;
    this.modules = factory(
      this,
      (id: string) => this.external(id),
      (id: string) => this.import(id),
      (id: string) => this.meta(id),
    );
    const exports = this.exportsOf(name);
    compiled?.loaded();
    return exports;
  }

  private exportsOf(name: string): unknown {
    const evaluate = this.modules?.[name];
    if (evaluate === undefined) throw new Error(`${name} is not an entry of the bundle`);
    return evaluate();
  }

  /** Loads a large package on first use. The proxy is a prototype, which esbuild keeps. */
  private external(name: string): unknown {
    if (!['esbuild', 'fast-check'].includes(name)) return this.require(name);
    const file = name === 'fast-check' ? './fast-check.mjs' : name;
    let exports: object | undefined;
    const get = (_target: object, key: string | symbol): unknown => {
      // The key of every cache on disk has esbuild's version.
      if (key === 'version')
        return Reflect.get(this.require(`${name}/package.json`) as object, key);
      exports ??= this.require(file) as object;
      return Reflect.get(exports, key);
    };
    return Object.create(new Proxy({}, { get }));
  }

  /** A script from a code cache cannot call `import()` itself. */
  private async import(specifier: string): Promise<unknown> {
    const { hooks } = this.layout;
    if (hooks !== undefined && specifier.startsWith('file:')) {
      this.hooksInstalled ??= import(pathToFileURL(hooks).href).then((module: Hooks) =>
        module.install(this.folder.href),
      );
      await this.hooksInstalled;
    }
    return import(specifier);
  }

  private meta(name: string): Pick<ImportMeta, 'url' | 'filename' | 'dirname'> {
    const filename = join(this.layout.modules, name + this.layout.extension);
    return { url: pathToFileURL(filename).href, filename, dirname: dirname(filename) };
  }
}

/** An instance of a module. Instances are expensive, so the processes of all worlds share a few. */
import { AssertionError } from '../engine/index.ts';
import { globalExport, MEMORY_EXPORT } from './binary/index.ts';
import { importsOf, type Compiled } from './compile.ts';
import { explainFailure } from './failure.ts';
import { deepError, Host } from './host.ts';
import { exportSignatures, type Export } from './interface.ts';
import { Memory, type Image } from './memory.ts';

type Exported = (a: number, b: number, c: number) => number;

export class Instance {
  readonly host = new Host();
  readonly memory: Memory;
  /** Before any code has run. */
  readonly blank: Image;
  /**
   * The process whose state is in the memory. It saves that state before another process enters.
   */
  owner: { save(): Image } | null = null;
  /** What the last call returned. */
  result = 0;
  private readonly compiled: Compiled;
  private readonly functions: ReadonlyMap<string, Exported>;

  constructor(compiled: Compiled) {
    const { module, outline } = compiled;
    const find = importsOf(this.host);
    const imports: WebAssembly.Imports = {};
    for (const { module: from, name } of outline.imports) {
      const refuse = () => {
        throw deepError(`it calls ${name} of WASI, but a module has no files and no sockets`);
      };
      imports[from] = { ...imports[from], [name]: find(from, name)?.[1] ?? refuse };
    }
    const { exports } = new WebAssembly.Instance(module, imports);
    const { buffer } = exports[MEMORY_EXPORT] as WebAssembly.Memory;
    const globals = outline.mutableGlobals.map((index) => exports[globalExport(index)]);
    const names = Object.keys(exportSignatures).filter((name) => outline.exports.has(name));
    this.compiled = compiled;
    this.functions = new Map(names.map((name) => [name, exports[name] as Exported]));
    this.memory = new Memory(buffer, outline.memoryBytes, globals as WebAssembly.Global[]);
    this.host.memory = this.memory;
    this.blank = this.memory.save();
  }

  /** After `host.begin`. Returns why the call failed, or null. A missing export does nothing. */
  call(name: Export, a = 0, b = 0, c = 0): string | null {
    // The module set this timer itself, so ignoring it would hide a misspelt export.
    if (name === 'schism_timeout' && !this.functions.has(name)) {
      return 'a timer is due, but the module does not export schism_timeout';
    }
    try {
      this.result = this.functions.get(name)?.(a, b, c) ?? 0;
      return null;
    } catch (error) {
      if (error instanceof AssertionError || !(error instanceof Error)) throw error;
      return explainFailure(error, this.host, this.compiled.outline);
    }
  }
}

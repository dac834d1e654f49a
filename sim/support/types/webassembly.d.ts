/** The synchronous part of WebAssembly, which the types of Node's own modules leave out. */

declare namespace WebAssembly {
  type ImportValue = ((...args: number[]) => number | void) | Memory | Table;
  type Imports = Record<string, Record<string, ImportValue>>;

  function validate(bytes: Uint8Array): boolean;

  class CompileError extends Error {}
  class RuntimeError extends Error {}

  interface Global {
    value: number | bigint;
  }

  class Module {
    constructor(bytes: Uint8Array);
    static imports(module: Module): { module: string; name: string; kind: string }[];
  }

  class Instance {
    constructor(module: Module, imports?: Imports);
    readonly exports: Readonly<Record<string, unknown>>;
  }

  class Memory {
    constructor(size: { initial: number; maximum?: number });
    readonly buffer: ArrayBuffer;
    /** Grows by this many pages of 64 KiB. */
    grow(pages: number): number;
  }

  class Table {
    readonly length: number;
    get(index: number): unknown;
    set(index: number, value: unknown): void;
    grow(count: number): number;
  }
}

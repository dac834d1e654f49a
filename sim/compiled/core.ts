/** A loaded module: its declaration, its instances, and calls that change no state. */
import { ModuleError } from '../engine/index.ts';
import { InvalidModuleError } from './binary/index.ts';
import { showBytes, toLine, toText, type Bytes } from './bytes.ts';
import { compile, type Compiled } from './compile.ts';
import { parseDeclaration, type Declaration } from './declaration.ts';
import { Instance } from './instance.ts';
import { VERSION, type Export } from './interface.ts';
import type { Image } from './memory.ts';
import type { CoreMessage } from './state.ts';

/** A few hundredths of a second. Shrinking hits an endless loop again in every candidate. */
export const DEFAULT_STEPS = 20_000_000;
/** Nodes beyond these share instances. */
const INSTANCES = 16;

export class Core {
  readonly name: string;
  readonly declaration: Declaration;
  private readonly compiled: Compiled;
  private readonly instances: Instance[] = [];
  /** An instance that no process uses. */
  private readonly spare: Instance;
  private readonly initialized: Image;

  /** Throws a `InvalidModuleError`. */
  constructor(name: string, bytes: Uint8Array<ArrayBuffer>) {
    this.name = name;
    this.compiled = compile(bytes);
    const spare = (this.spare = firstInstance(this.compiled));
    for (const step of ['_initialize', 'schism_version', 'schism_declare'] as const) {
      spare.host.begin(null, null, '', DEFAULT_STEPS);
      const failure = spare.call(step);
      if (failure !== null) throw new InvalidModuleError(`${step} failed: ${failure}`);
      if (step !== 'schism_version' || spare.result === VERSION) continue;
      throw new InvalidModuleError(
        `it is built for version ${spare.result} of the interface, and this is version ` +
          `${VERSION}: build it with the header or crate of this version of Schism`,
      );
    }
    this.declaration = parseDeclaration(toText(spare.host.output));
    this.initialized = spare.memory.save();
  }

  has(name: Export): boolean {
    return this.compiled.outline.exports.has(name);
  }

  /** Whether the module reports a Raft log. */
  get isRaft(): boolean {
    return this.compiled.outline.imports.some(({ name }) => name === 'observe_log');
  }

  instanceFor(node: number): Instance {
    return (this.instances[node % INSTANCES] ??= new Instance(this.compiled));
  }

  describe({ type, bytes }: CoreMessage): string {
    const kind = this.declaration.messages.indexOf(type);
    return toLine(this.query('schism_describe', this.initialized, bytes, kind)) || showBytes(bytes);
  }

  /** The module's own digest of a state; empty if it provides none. */
  digest(image: Image): Bytes {
    return this.query('schism_digest', image, '', 0);
  }

  private query(name: Export, image: Image, input: Bytes, kind: number): Bytes {
    if (!this.has(name)) return '';
    const { spare } = this;
    spare.memory.restore(image);
    spare.host.begin(null, null, input, DEFAULT_STEPS);
    const failure = spare.call(name, kind, input.length);
    if (failure !== null) throw new ModuleError(this.name, name, failure);
    return spare.host.output;
  }
}

function firstInstance(compiled: Compiled): Instance {
  try {
    return new Instance(compiled);
  } catch (error) {
    // Segments that do not fit and oversized tables pass validation and fail only here.
    if (!(error instanceof WebAssembly.RuntimeError || error instanceof RangeError)) throw error;
    throw new InvalidModuleError(`it cannot be started: ${error.message}`);
  }
}

/** Validates, instruments and compiles a WebAssembly file. */
import { HEADER, instrument, MOST_BYTES, outlineOf, InvalidModuleError } from './binary/index.ts';
import type { Outline } from './binary/index.ts';
import { Host, type Imports } from './host.ts';
import { exportSignatures, requiredExports, schismImports, VERSION } from './interface.ts';
import { WASI, wasiImports } from './wasi.ts';

export interface Compiled {
  readonly module: WebAssembly.Module;
  readonly outline: Outline;
}

/** Throws a `InvalidModuleError`. */
export function compile(bytes: Uint8Array<ArrayBuffer>): Compiled {
  const differs = HEADER.findIndex((byte, i) => bytes[i] !== byte);
  if (differs >= 4 && bytes.length >= HEADER.length) {
    throw new InvalidModuleError(
      'it is not a plain WebAssembly module, perhaps a component: build for wasip1',
    );
  }
  if (differs >= 0) throw new InvalidModuleError('it is not a WebAssembly file');
  try {
    const outline = outlineOf(bytes);
    // Instrument before validating: its errors explain instructions that this Node does not
    // support.
    const instrumented = instrument(outline);
    if (!WebAssembly.validate(bytes)) throw new RangeError('it is not valid');
    const problems = problemsOf(outline);
    if (problems.length > 0) throw new InvalidModuleError(problems.join('; '));
    return { module: new WebAssembly.Module(instrumented), outline };
  } catch (error) {
    if (!(error instanceof RangeError || error instanceof WebAssembly.CompileError)) throw error;
    throw new InvalidModuleError(`it is damaged (${error.message}): build it again`);
  }
}

/** Returns a lookup of the functions that a module may import. */
export function importsOf(host: Host): (module: string, name: string) => Imports[string] | null {
  const modules = new Map([
    ['schism', schismImports(host)],
    [WASI, wasiImports(host)],
  ]);
  return (module, name) => {
    const known = modules.get(module) ?? {};
    return (Object.hasOwn(known, name) && known[name]) || null;
  };
}

function problemsOf({ imports, exports, functions, memoryBytes }: Outline): string[] {
  const problems: string[] = [];
  const compare = (name: string, index: number, wanted: string) => {
    const found = functions[index]?.signature;
    if (found === wanted) return;
    problems.push(`${name} is (${found}), but (${wanted}) in version ${VERSION} of the interface`);
  };
  const missing = requiredExports.filter((name) => !exports.has(name));
  if (missing.length > 0) {
    problems.push(`it does not export ${missing.join(', ')} (see sim/compiled/c/schism.h)`);
  }
  for (const [name, signature] of Object.entries(exportSignatures)) {
    const index = exports.get(name);
    if (index !== undefined) compare(name, index, signature);
  }
  const find = importsOf(new Host());
  for (const [index, { module, name }] of imports.entries()) {
    const known = find(module, name);
    // Standard libraries import WASI functions that they never call, so those fail only when
    // called.
    if (known !== null) compare(name, index, known[0]);
    else if (module !== WASI) problems.push(`it imports ${module}.${name}, which does not exist`);
  }
  if (memoryBytes > MOST_BYTES) {
    problems.push(`its memory is larger than the limit of ${MOST_BYTES >> 20} MB`);
  }
  return problems;
}

/** What a WebAssembly file declares: its sections, functions, memory and globals. */
import { Reader, InvalidModuleError } from './encoding.ts';
import { I32, readInstruction, THREADS } from './instructions.ts';

export const HEADER = [0, 0x61, 0x73, 0x6d, 1, 0, 0, 0];

export const Section = {
  custom: 0,
  types: 1,
  imports: 2,
  functions: 3,
  memory: 5,
  globals: 6,
  exports: 7,
  start: 8,
  code: 10,
} as const;

export interface Outline {
  readonly sections: readonly { readonly id: number; readonly content: Uint8Array }[];
  readonly typeCount: number;
  /** The signature of each function, imported ones first: `i32 i32 -> f64`. */
  readonly functions: readonly { readonly parameters: number; readonly signature: string }[];
  readonly imports: readonly { readonly module: string; readonly name: string }[];
  /** The indices of exported functions. */
  readonly exports: ReadonlyMap<string, number>;
  readonly memoryBytes: number;
  readonly mutableGlobals: readonly number[];
}

const typeNames = ['i32', 'i64', 'f32', 'f64'];
const SHARED = 2;

/** Throws a `InvalidModuleError`, or a RangeError when the file is damaged. */
export function outlineOf(bytes: Uint8Array): Outline {
  const sections = sectionsOf(new Reader(bytes.subarray(HEADER.length)));
  const list = <Item>(id: number, read: (reader: Reader) => Item) => {
    const content = sections.find((section) => section.id === id)?.content;
    return content === undefined ? [] : new Reader(content).list(read);
  };
  const types = list(Section.types, readType);
  const imports = list(Section.imports, readImport);
  const [memoryBytes, ...others] = list(Section.memory, readMemory);
  if (memoryBytes === undefined || others.length > 0) {
    throw new InvalidModuleError('it needs exactly one memory');
  }
  if (sections.some(({ id }) => id === Section.start)) {
    throw new InvalidModuleError('it has a start function: export that as _initialize');
  }
  const own = list(Section.functions, (reader) => reader.number());
  const functions = [...imports.map(({ type }) => type), ...own].map(
    (type) => types[type] ?? { parameters: 0, signature: '' },
  );
  const exported = list(Section.exports, (one) => [one.name(), one.byte(), one.number()] as const);
  const exports = new Map(exported.flatMap(([name, kind, at]) => (kind === 0 ? [[name, at]] : [])));
  const mutableGlobals = list(Section.globals, readIsMutable).flatMap((is, i) => (is ? [i] : []));
  const typeCount = types.length;
  return { sections, typeCount, functions, imports, exports, memoryBytes, mutableGlobals };
}

/** The debug names of functions, by index; none where they are stripped or damaged. */
export function functionNames({ sections }: Outline): ReadonlyMap<number, string> {
  try {
    for (const { id, content } of sections) {
      const reader = new Reader(content);
      if (id !== Section.custom || reader.name() !== 'name') continue;
      const names = sectionsOf(reader).find((part) => part.id === 1)?.content;
      if (names) return new Map(new Reader(names).list((one) => [one.number(), one.name()]));
    }
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
  }
  return new Map();
}

function sectionsOf(reader: Reader): Outline['sections'] {
  const sections = [];
  while (!reader.isAtEnd) sections.push({ id: reader.byte(), content: reader.sized() });
  return sections;
}

function readType(reader: Reader) {
  reader.byte();
  const names = () => reader.list(() => typeNames[I32 - reader.byte()] ?? 'other');
  const parameters = names();
  return { parameters: parameters.length, signature: [...parameters, '->', ...names()].join(' ') };
}

function readImport(reader: Reader) {
  const [module, name, kind] = [reader.name(), reader.name(), reader.byte()];
  if (kind === 0) return { module, name, type: reader.number() };
  // Threaded modules import their memory. Threads are the more helpful error to report.
  if (kind === 2) readMemory(reader);
  throw new InvalidModuleError(
    `it imports ${module}.${name}, which is not a function: link it statically`,
  );
}

function readMemory(reader: Reader): number {
  const flags = reader.byte();
  if ((flags & SHARED) !== 0) throw new InvalidModuleError(THREADS);
  if (flags > 1) throw new InvalidModuleError('it uses 64-bit memory: build it for wasm32');
  const bytes = reader.number() * 65_536;
  if (flags === 1) reader.number();
  return bytes;
}

function readIsMutable(reader: Reader): boolean {
  const isNumber = typeNames[I32 - reader.byte()] !== undefined;
  const isMutable = reader.byte() === 1;
  if (isMutable && !isNumber)
    throw new InvalidModuleError('it has a mutable global that is not a number');
  while (readInstruction(reader) !== 'end');
  return isMutable;
}

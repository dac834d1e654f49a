/** Finds the table of functions and lines of Go 1.18 and later. A stripped file has it too. */
import { wordAt, words } from './abi.ts';
import { HEAP } from './address-space.ts';
import type { Bytes } from './elf.ts';
import { sectionsIn, type FunctionSymbol, type Section } from './sections.ts';

/** Its last byte is 0 before Go 1.18. */
const BUILD_INFO = Buffer.from('\u00FF Go buildinf:\u0008\u0002', 'latin1');
/** How the table begins from Go 1.20 on, and before. */
const MAGICS = ['f1ffffff00000108', 'f0ffffff00000108'].map((hex) => Buffer.from(hex, 'hex'));
/** Offsets in the table's header. */
const HEADER = { count: 8, text: 24, names: 32, units: 40, files: 48, values: 56, functions: 64 };
const HEADER_SIZE = 72;
/** From Go 1.26 on, only `runtime.moduledata` has the address of the code. */
const TEXT_IN_MODULE = 176;
/** An entry has the offset of a function's code, and that of its record. */
const ENTRY_SIZE = 8;
const NAME_IN_RECORD = 4;

export interface GoTable {
  /** The address from which the offsets of code count. */
  readonly text: number;
  /** The number of functions. */
  readonly count: number;
  readonly part: (name: 'names' | 'units' | 'files' | 'values' | 'functions') => Buffer;
}

const beginsWith = ({ read }: Section, start: Buffer): boolean => read(start.length).equals(start);

/** The linker of C may have merged the table into another section. */
function tableAmong(sections: readonly Section[]): { bytes: Buffer; address: number } | null {
  const own = sections.find((section) => MAGICS.some((magic) => beginsWith(section, magic)));
  for (const { read, address } of own === undefined ? sections : [own]) {
    const bytes = read();
    for (const magic of MAGICS) {
      const at = bytes.indexOf(magic);
      if (at >= 0 && at + HEADER_SIZE <= bytes.length)
        return { bytes: bytes.subarray(at), address: address + at };
    }
  }
  return null;
}

/** Null for an executable of another language. */
export function goTableIn(file: Bytes): GoTable | null {
  const sections = sectionsIn(file).filter(({ address }) => address > 0 && address < HEAP);
  const table = sections.some((one) => beginsWith(one, BUILD_INFO)) ? tableAmong(sections) : null;
  if (table === null) return null;
  const { bytes, address } = table;
  const module = sections.find((one) => beginsWith(one, words(address)))?.read();
  const hasModule = module !== undefined && module.length >= TEXT_IN_MODULE + 8;
  return {
    text: hasModule ? wordAt(module, TEXT_IN_MODULE) : wordAt(bytes, HEADER.text),
    count: wordAt(bytes, HEADER.count),
    part: (name) => bytes.subarray(wordAt(bytes, HEADER[name])),
  };
}

/** In ascending order. A damaged table gives fewer. */
export function* goFunctionsIn(file: Bytes): Generator<FunctionSymbol> {
  const table = goTableIn(file);
  if (table === null) return;
  const entries = table.part('functions');
  const names = table.part('names');
  if ((table.count + 1) * ENTRY_SIZE > entries.length) return;
  for (let at = 0; at < table.count * ENTRY_SIZE; at += ENTRY_SIZE) {
    const offset = entries.readUInt32LE(at);
    const field = entries.readUInt32LE(at + 4) + NAME_IN_RECORD;
    if (field + 4 > entries.length) return;
    const nameAt = entries.readUInt32LE(field);
    yield {
      start: table.text + offset,
      size: entries.readUInt32LE(at + ENTRY_SIZE) - offset,
      name: () => names.toString('utf8', nameAt, names.indexOf(0, nameAt)),
    };
  }
}

/** Names the functions on a thread's stack, for a program that prints no stack trace itself. */
import { PAGE, wordAt } from './abi.ts';
import type { Bytes } from './elf.ts';
import { CallError } from './errors.ts';
import { bytesOf, find } from './files/tree.ts';
import { goFunctionsIn } from './go-table.ts';
import type { Thread } from './kernel.ts';
import { records, sectionsIn, type FunctionSymbol, type Section } from './sections.ts';
import { REG } from './stepper.ts';

/** The instruction pointer and the stack pointer of an earlier moment. */
export interface StackTop {
  readonly rip: number;
  readonly rsp: number;
}

const SYMBOL_SIZE = 24;
const SYMBOL_TABLE = 2;
const FUNCTION = 2;
const [STACK_PAGES, MOST_FRAMES] = [4, 12];

const [RELOCATIONS, RELOCATION_SIZE, GLOBAL_DATA, JUMP_SLOT, RELATIVE] = [4, 24, 6, 7, 8];

function symbolsIn(sections: readonly Section[], index: number) {
  const table = sections[index];
  const names = table && sections[table.link]?.read();
  if (table === undefined || names === undefined) return [];
  return records(table.read(), SYMBOL_SIZE).map((symbol) => ({
    type: symbol.readUInt8(4) & 0xf,
    start: wordAt(symbol, 8),
    size: wordAt(symbol, 16),
    name: () =>
      names.toString('latin1', symbol.readUInt32LE(), names.indexOf(0, symbol.readUInt32LE())),
  }));
}

/** None if the executable is stripped or its tables are damaged. */
export function functionsIn(file: Bytes): FunctionSymbol[] {
  const sections = sectionsIn(file);
  const index = sections.findIndex(({ type }) => type === SYMBOL_TABLE);
  return symbolsIn(sections, index).filter(({ type }) => type === FUNCTION);
}

/** The pointers that the dynamic linker sets, by address: each to a symbol or to an address. */
export function pointersIn(file: Bytes): Map<number, string | number> {
  const sections = sectionsIn(file);
  const pointers = new Map<number, string | number>();
  for (const { link, read } of sections.filter(({ type }) => type === RELOCATIONS)) {
    const symbols = symbolsIn(sections, link);
    for (const entry of records(read(), RELOCATION_SIZE)) {
      const [address, type] = [wordAt(entry, 0), entry.readUInt32LE(8)];
      if (type === RELATIVE) pointers.set(address, wordAt(entry, 16));
      else if (type === GLOBAL_DATA || type === JUMP_SLOT)
        pointers.set(address, symbols[entry.readUInt32LE(12)]?.name() ?? '');
    }
  }
  return pointers;
}

/** Keeps only the identifiers of a name from Rust or C++, each of which follows its length. */
export function demangled(name: string): string {
  if (!/^_[ZR]/.test(name)) return name;
  const parts: string[] = [];
  const length = /C?s[\da-zA-Z]*?_(?=\d)|B[\da-zA-Z]*?_|(\d+)/g;
  for (let found = length.exec(name); found !== null; found = length.exec(name)) {
    if (found[1] === undefined) continue;
    parts.push(name.slice(length.lastIndex, (length.lastIndex += Number(found[1]))));
  }
  const escapes: Record<string, string> = {
    LT: '<',
    GT: '>',
    u20: ' ',
    u7b: '{',
    u7d: '}',
    RF: '&',
    C: ',',
  };
  return parts
    .filter((part) => part !== '' && !/^h[\da-f]{16}$/.test(part))
    .join('::')
    .replaceAll(/_?\$(\w+?)\$/g, (text, code: string) => escapes[code] ?? text)
    .replaceAll('..', '::');
}

/**
 * The functions of the executable to which the instruction pointer and the words on the stack
 * point, innermost first. Without unwinding, a call that has returned may be among them.
 */
export function functionsOnStack(
  { kernel, process, registers }: Thread,
  from?: StackTop,
): string[] {
  const { memory, imageBase } = process;
  const addresses = [from?.rip ?? memory.readWord(registers + REG.rip)];
  let functions: FunctionSymbol[] = [];
  try {
    const file = bytesOf(kernel, find(kernel, process.executable).inode);
    functions = functionsIn(file);
    if (functions.length === 0) functions = [...goFunctionsIn(file)];
    let at = from?.rsp ?? memory.readWord(registers + REG.rsp);
    for (let page = 0; page < STACK_PAGES; page++, at += PAGE - (at % PAGE)) {
      const bytes = memory.read(at, PAGE - (at % PAGE));
      for (let i = 0; i + 8 <= bytes.length; i += 8) addresses.push(wordAt(bytes, i));
    }
  } catch (error) {
    // The stack has ended.
    if (!(error instanceof CallError)) throw error;
  }
  // Most words are no addresses of code, and `node` has 100,000 functions to search for each.
  const first = functions.reduce((least, { start }) => Math.min(least, start || least), Infinity);
  const end = functions.reduce((most, { start, size }) => Math.max(most, start + size), 0);
  const names = addresses.flatMap((address, i) => {
    if (address - imageBase < first || address - imageBase >= end) return [];
    // A pointer to the start of a function is no return address.
    const [offset, least] = [address - imageBase, i === 0 ? 0 : 1];
    return (
      functions
        .find(({ start, size }) => offset >= start + least && offset < start + size)
        ?.name() ?? []
    );
  });
  return [...new Set(names)].slice(0, MOST_FRAMES).map(demangled);
}

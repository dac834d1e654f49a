/** Names the functions on a thread's stack, for a program that prints no stack trace itself. */
import { PAGE, wordAt } from './abi.ts';
import type { Bytes } from './elf.ts';
import { CallError } from './errors.ts';
import { bytesOf, find } from './files/tree.ts';
import type { Thread } from './kernel.ts';
import { REG } from './stepper.ts';

interface FunctionSymbol {
  readonly start: number;
  readonly size: number;
  readonly name: () => string;
}

const [SECTION_SIZE, SYMBOL_SIZE, SYMBOL_TABLE, FUNCTION] = [64, 24, 2, 2];
const [STACK_PAGES, MOST_FRAMES] = [4, 12];

/** None if the executable is stripped or its tables are damaged. */
export function functionsIn(file: Bytes): FunctionSymbol[] {
  const part = (offset: number, size: number) =>
    offset >= 0 && size >= 0 && offset + size <= file.size
      ? file.read(offset, size)
      : Buffer.alloc(0);
  const records = (bytes: Buffer, size: number) =>
    Array.from({ length: Math.floor(bytes.length / size) }, (_, i) => bytes.subarray(i * size));
  const head = part(0, 64);
  if (head.length === 0) return [];
  const sections = records(
    part(wordAt(head, 40), SECTION_SIZE * head.readUInt16LE(60)),
    SECTION_SIZE,
  );
  const table = sections.find((section) => section.readUInt32LE(4) === SYMBOL_TABLE);
  const strings = table && sections[table.readUInt32LE(40)];
  if (table === undefined || strings === undefined) return [];
  const [symbols, names] = [table, strings].map((one) =>
    part(wordAt(one, 24), wordAt(one, 32)),
  ) as [Buffer, Buffer];
  return records(symbols, SYMBOL_SIZE)
    .filter((symbol) => (symbol.readUInt8(4) & 0xf) === FUNCTION)
    .map((symbol) => ({
      start: wordAt(symbol, 8),
      size: wordAt(symbol, 16),
      name: () =>
        names.toString('latin1', symbol.readUInt32LE(), names.indexOf(0, symbol.readUInt32LE())),
    }));
}

/** Keeps only the identifiers of a name from Rust or C++, each of which follows its length. */
function demangled(name: string): string {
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
export function functionsOnStack({ kernel, process, registers }: Thread): string[] {
  const { memory, imageBase } = process;
  const addresses = [memory.readWord(registers + REG.rip)];
  let functions: FunctionSymbol[] = [];
  try {
    functions = functionsIn(bytesOf(kernel, find(kernel, process.executable).inode));
    let at = memory.readWord(registers + REG.rsp);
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

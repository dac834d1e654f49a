/** Reads the headers of an executable. Any bytes give a result or a problem. */
import { PAGE } from './abi.ts';
import { HEAP, LOWEST } from './address-space.ts';

interface Segment {
  /** `PROT_READ`, `PROT_WRITE` and `PROT_EXEC`. */
  readonly protection: number;
  readonly offset: number;
  readonly address: number;
  readonly fileSize: number;
  readonly size: number;
}

export interface Elf {
  /** It may be loaded at any address, which is added to all of its own. */
  readonly isMovable: boolean;
  readonly entry: number;
  /** In ascending order; at least one. */
  readonly segments: readonly Segment[];
  /** The address and the number of its program headers. */
  readonly headers: number;
  readonly headerCount: number;
  /** The path of its dynamic linker; null if it is static. */
  readonly interpreter: string | null;
}

export type ElfProblem =
  | { readonly problem: 'not-elf' | '32-bit' | 'not-a-program' | 'damaged' }
  | { readonly problem: 'processor' | 'system'; readonly name: string };

export interface Bytes {
  readonly size: number;
  /** Returns fewer bytes at the end of the file. */
  read(offset: number, length: number): Buffer;
}

export const PROGRAM_HEADER_SIZE = 56;
const [HEADER_SIZE, X64, EXECUTABLE, SHARED_OBJECT, LOAD, INTERPRETER] = [64, 62, 2, 3, 1, 3];
const PROCESSORS: Readonly<Record<number, string>> = {
  8: 'MIPS',
  21: 'PowerPC',
  22: 'IBM Z',
  40: 'Arm',
  183: 'Arm',
  243: 'RISC-V',
  258: 'LoongArch',
};
const SYSTEMS: Readonly<Record<number, string>> = {
  2: 'NetBSD',
  6: 'Solaris',
  9: 'FreeBSD',
  12: 'OpenBSD',
};
const DAMAGED = { problem: 'damaged' } as const;

const unsigned = (bytes: Buffer, offset: number) => Number(bytes.readBigUInt64LE(offset));

export function readElf(file: Bytes): Elf | ElfProblem {
  const head = file.read(0, HEADER_SIZE);
  const problem = problemOfHead(head);
  if (problem !== null) return problem;
  const [tableAt, headerCount] = [unsigned(head, 32), head.readUInt16LE(56)];
  const tableSize = headerCount * PROGRAM_HEADER_SIZE;
  if (head.readUInt16LE(54) !== PROGRAM_HEADER_SIZE || tableAt + tableSize > file.size)
    return DAMAGED;
  const table = file.read(tableAt, tableSize);
  const all = Array.from({ length: headerCount }, (_, i) => headerAt(table, i));
  const segments = all.filter(({ type, size }) => type === LOAD && size > 0);
  const isMovable = head.readUInt16LE(16) === SHARED_OBJECT;
  const entry = unsigned(head, 24);
  const [first] = segments;
  if (first === undefined || !segments.every((one, i) => fits(one, segments[i - 1], file.size)))
    return DAMAGED;
  if (entry === 0) return { problem: 'not-a-program' };
  const hasEntry = segments.some(({ address, size }) => entry >= address && entry < address + size);
  if (!hasEntry || (!isMovable && first.address < LOWEST)) return DAMAGED;
  const named = all.find(({ type }) => type === INTERPRETER);
  if (named !== undefined && (named.fileSize > PAGE || named.offset + named.fileSize > file.size))
    return DAMAGED;
  const interpreter = named && file.read(named.offset, named.fileSize).toString().split('\0')[0];
  if (interpreter === '') return DAMAGED;
  const headers = first.address - first.offset + tableAt;
  return { isMovable, entry, segments, headers, headerCount, interpreter: interpreter ?? null };
}

function problemOfHead(head: Buffer): ElfProblem | null {
  if (head.toString('latin1', 0, 4) !== '\x7fELF') return { problem: 'not-elf' };
  if (head.length < HEADER_SIZE) return DAMAGED;
  const [width, order, , system = 0] = head.subarray(4);
  const machine = order === 2 ? head.readUInt16BE(18) : head.readUInt16LE(18);
  const name = PROCESSORS[machine];
  if (name !== undefined) return { problem: 'processor', name };
  if (width === 1) return { problem: '32-bit' };
  if (machine !== X64) return { problem: 'processor', name: 'another processor' };
  if (SYSTEMS[system] !== undefined) return { problem: 'system', name: SYSTEMS[system] };
  if (width !== 2 || order !== 1) return DAMAGED;
  return [EXECUTABLE, SHARED_OBJECT].includes(head.readUInt16LE(16))
    ? null
    : { problem: 'not-a-program' };
}

function headerAt(table: Buffer, index: number): Segment & { readonly type: number } {
  const header = table.subarray(index * PROGRAM_HEADER_SIZE);
  const flags = header.readUInt32LE(4);
  return {
    type: header.readUInt32LE(0),
    // ELF has the bits for reading and executing the other way round.
    protection: ((flags & 4) >> 2) | (flags & 2) | ((flags & 1) << 2),
    offset: unsigned(header, 8),
    address: unsigned(header, 16),
    fileSize: unsigned(header, 32),
    size: unsigned(header, 40),
  };
}

function fits(segment: Segment, before: Segment | undefined, fileSize: number): boolean {
  const { offset, address, size } = segment;
  const isInFile =
    segment.fileSize === 0 ||
    (offset + segment.fileSize <= fileSize && offset % PAGE === address % PAGE);
  const isInOrder = before === undefined || address >= before.address + before.size;
  return isInFile && isInOrder && segment.fileSize <= size && address + size <= HEAP;
}

/** The interpreter of a `#!` script and its optional argument, split as Linux does; or null. */
export function interpreterLine(file: Bytes): string[] | null {
  const [, path, argument] =
    /^#![ \t]*([^ \t\n\0]+)[ \t]*([^\n\0]*)/.exec(file.read(0, 256).toString()) ?? [];
  if (path === undefined) return null;
  const trimmed = argument?.replace(/[ \t]+$/, '');
  return trimmed ? [path, trimmed] : [path];
}

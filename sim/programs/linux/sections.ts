/** Reads the sections of an executable. A damaged one is empty. */
import { wordAt } from './abi.ts';
import type { Bytes } from './elf.ts';

const SECTION_SIZE = 64;

export interface Section {
  readonly type: number;
  readonly link: number;
  readonly address: number;
  /** All of it, or its first bytes. */
  readonly read: (most?: number) => Buffer;
}

export interface FunctionSymbol {
  readonly start: number;
  readonly size: number;
  readonly name: () => string;
}

export const records = (bytes: Buffer, size: number): Buffer[] =>
  Array.from({ length: Math.floor(bytes.length / size) }, (_, i) => bytes.subarray(i * size));

export function sectionsIn(file: Bytes): Section[] {
  const part = (offset: number, size: number) =>
    offset >= 0 && size >= 0 && offset + size <= file.size
      ? file.read(offset, size)
      : Buffer.alloc(0);
  const head = part(0, 64);
  if (head.length === 0) return [];
  const table = part(wordAt(head, 40), SECTION_SIZE * head.readUInt16LE(60));
  return records(table, SECTION_SIZE).map((section) => ({
    type: section.readUInt32LE(4),
    link: section.readUInt32LE(40),
    address: wordAt(section, 16),
    read: (most = Infinity) => part(wordAt(section, 24), Math.min(wordAt(section, 32), most)),
  }));
}

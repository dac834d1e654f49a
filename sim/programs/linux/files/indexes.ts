/**
 * The C library maps these files whole, and looks up a few names in them. They grow when something
 * unrelated is installed. Their size would move all later addresses, so a node sees them padded.
 */
import { roundUp } from '../abi.ts';
import type { Bytes } from '../elf.ts';
import { hostBytes } from './host.ts';

const MEBIBYTE = 1024 * 1024;

/** By the ending of the path. An archive of all locales has about 230 MB. */
const INDEXES = [
  { ending: '/etc/ld.so.cache', size: 2 * MEBIBYTE },
  { ending: '/gconv/gconv-modules.cache', size: 2 * MEBIBYTE },
  { ending: '/locale/locale-archive', size: 512 * MEBIBYTE },
];

const indexAt = (path: string) => INDEXES.find(({ ending }) => path.endsWith(ending));

/** Installers write these again, often with the same content, so their times mean nothing. */
export function isRewritten(path: string): boolean {
  return path.startsWith('/etc/') || indexAt(path) !== undefined;
}

/** A host file as the node reads it. */
export function paddedBytes(path: string): Bytes {
  const real = hostBytes(path);
  const index = indexAt(path);
  if (index === undefined) return real;
  const size = roundUp(real.size, index.size);
  return {
    size,
    read(offset, length) {
      const available = Math.max(Math.min(length, size - offset), 0);
      return Buffer.concat([real.read(offset, length)], available);
    },
  };
}

/** Private mappings of the node's own files: anonymous memory that was filled from the disk. */
import { disks, type Inode } from '../../machine/index.ts';
import { PAGE, roundUp } from '../abi.ts';
import { notModelled } from '../errors.ts';
import type { Process, Thread } from '../kernel.ts';
import { collectStores, partOf } from './mappings.ts';

const CHUNK = 256 * PAGE;

export const copiesIn = ({ copies }: Process, from: number, length: number): Process['copies'] =>
  copies.flatMap((one) => partOf(one, from, from + roundUp(length, PAGE)));

/** Their `munmap` is not intercepted, so they are forgotten when the addresses are used again. */
export function forgetCopies(process: Process, from: number, length: number): void {
  if (copiesIn(process, from, length).length === 0) return;
  const later = copiesIn(process, from + roundUp(length, PAGE), Infinity);
  process.copies = [...copiesIn(process, 0, from), ...later];
}

/** `MADV_DONTNEED` brings back the bytes of the file. Returns false if the range has no copy. */
export function restoreCopies({ kernel, process }: Thread, from: number, length: number): boolean {
  const [{ memory }, [copy]] = [process, copiesIn(process, from, length)];
  if (copy === undefined) return false;
  const refuse = (why: string) => notModelled(`MADV_DONTNEED on a mapping of ${copy.path} ${why}`);
  if (copy.to - copy.from < length) refuse('together with other memory');
  collectStores(kernel);
  const inode = disks.inodeOf(kernel.disk, copy.inode) as Inode | undefined;
  const content = inode?.data.cached.content ?? copy.content;
  const end = roundUp(Math.min(copy.offset + length, content.size), PAGE);
  for (let at = copy.offset; at < end; at += CHUNK) {
    const [address, bytes] = [
      from + at - copy.offset,
      disks.bytesOf(content, at, Math.min(at + CHUNK, end)),
    ];
    const isRestored = () => memory.read(address, bytes.length).equals(bytes);
    if (isRestored()) continue;
    memory.write(address, bytes);
    if (!isRestored()) refuse('that is read-only, and differs from the file');
  }
  return true;
}

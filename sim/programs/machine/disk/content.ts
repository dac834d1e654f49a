/** The bytes of a file, as immutable blocks that its versions share. */
import { changedKeys, EMPTY, get, put, type Table } from './table.ts';

export const BLOCK = 4096;
/** A disk writes this many bytes atomically. */
export const SECTOR = 512;

export interface Content {
  readonly size: number;
  /** A block may be short or absent: the missing bytes are zeros. None extends past `size`. */
  readonly blocks: Table<Uint8Array>;
}

export const NO_CONTENT: Content = { size: 0, blocks: EMPTY };

/** Takes ownership of the bytes: the caller must not change them afterwards. */
export function contentOf(bytes: Uint8Array): Content {
  let blocks: Table<Uint8Array> = EMPTY;
  for (let at = 0; at < bytes.length; at += BLOCK) {
    blocks = put(blocks, at / BLOCK, bytes.subarray(at, at + BLOCK));
  }
  return { size: bytes.length, blocks };
}

/** Fills `target` from a position, with zeros for holes and for what lies past the end. */
export function readInto({ blocks }: Content, position: number, target: Uint8Array): void {
  target.fill(0);
  for (let done = 0; done < target.length;) {
    const offset = (position + done) % BLOCK;
    const length = Math.min(BLOCK - offset, target.length - done);
    const block = get(blocks, Math.floor((position + done) / BLOCK));
    if (block !== undefined) target.set(block.subarray(offset, offset + length), done);
    done += length;
  }
}

export function bytesOf(content: Content, from = 0, to = content.size): Buffer {
  const bytes = Buffer.alloc(Math.max(to - from, 0));
  readInto(content, from, bytes);
  return bytes;
}

export function withBytes(content: Content, position: number, bytes: Uint8Array): Content {
  let { blocks } = content;
  for (let done = 0; done < bytes.length;) {
    const index = Math.floor((position + done) / BLOCK);
    const offset = (position + done) % BLOCK;
    const part = bytes.subarray(done, done + BLOCK - offset);
    const old = get(blocks, index);
    const block = new Uint8Array(Math.max(old?.length ?? 0, offset + part.length));
    if (old !== undefined) block.set(old);
    block.set(part, offset);
    blocks = put(blocks, index, block);
    done += part.length;
  }
  return { size: Math.max(content.size, position + bytes.length), blocks };
}

/** The indexes of the blocks that may differ. The cost does not depend on the size of the file. */
export const changedBlocks = (a: Content, b: Content): number[] => changedKeys(a.blocks, b.blocks);

export function withSize(content: Content, size: number): Content {
  if (size === 0) return NO_CONTENT;
  return { size, blocks: (size < content.size ? withHole(content, size) : content).blocks };
}

/** With zeros between two positions, and the same size. */
export function withHole(content: Content, from: number, to = Infinity): Content {
  let { blocks } = content;
  for (const index of changedBlocks(content, NO_CONTENT)) {
    const block = get(blocks, index) as Uint8Array;
    const [start, end] = [Math.max(from - index * BLOCK, 0), to - index * BLOCK];
    if (start >= block.length || end <= 0) continue;
    const rest =
      end < block.length ? Uint8Array.from(block).fill(0, start, end) : block.subarray(0, start);
    blocks = put(blocks, index, rest.length > 0 ? rest : undefined);
  }
  return { size: content.size, blocks };
}

/** The calls of a tick in their order. Only stories read them, and no trace stores them. */

/** What a call has read or written. */
export interface Excerpt {
  readonly length: number;
  /** Its first bytes, as latin1; null if they are plainly no text. */
  readonly head: string | null;
}

/** A call on a file that has succeeded. */
export type FileOperation = { readonly path: string } & (
  | { readonly kind: 'create' | 'remove' }
  | { readonly kind: 'rename'; readonly to: string }
  | { readonly kind: 'truncate'; readonly size: number }
  /** Only a read of a whole file is recorded. */
  | { readonly kind: 'read'; readonly data: Excerpt }
  | {
      readonly kind: 'write';
      readonly data: Excerpt;
      readonly at: number;
      readonly oldSize: number;
    }
  /** `isBlocking`: nothing that the node does afterwards is visible until the sync has ended. */
  | { readonly kind: 'sync'; readonly isBlocking: boolean }
);

export type OrderedCall =
  | FileOperation
  /** A connection queues what is written to it, and later sends all of that as one segment. */
  | { readonly kind: 'queue' | 'segment'; readonly key: string }
  | { readonly kind: 'print' | 'stdout' | 'harsh'; readonly text: string }
  | { readonly kind: 'datagram' | 'observe' | 'failure' };

export const LONGEST_EXCERPT = 2000;
/** A tick may be an endless loop, so its record has a limit. */
export const MOST_ORDERED_CALLS = 10_000;

export function excerptOf({ buffer, byteOffset, length }: Uint8Array): Excerpt {
  const head = Buffer.from(buffer, byteOffset, Math.min(length, LONGEST_EXCERPT));
  return { length, head: head.includes(0) ? null : head.toString('latin1') };
}

export function writeOf(
  path: string,
  bytes: Uint8Array,
  at: number,
  oldSize: number,
): FileOperation {
  return { kind: 'write', path, data: excerptOf(bytes), at, oldSize };
}

type NameEdit = readonly [place: { readonly path: string }, inode: number];

/** The operation that points these names at inodes. Inode 0 removes a name. */
export function namingOf(edits: readonly NameEdit[]): FileOperation {
  const [{ path }, inode] = edits[0] as NameEdit;
  const source = edits[1]?.[0];
  if (source !== undefined) return { kind: 'rename', path: source.path, to: path };
  return { kind: inode === 0 ? 'remove' : 'create', path };
}

/** Reads a long trace frame by frame, so that it needs no memory for the whole file. */
import { openSync, statSync } from 'node:fs';
import { PAGED_FROM_BYTES, type ByteSource } from '../../trace/index.ts';
import { fileBytes, MOST_BYTES, peek } from '../../support/io/index.ts';

/** Null if the file is short or too long, or is not a readable plain file. */
export function onDisk(path: string, fromBytes = PAGED_FROM_BYTES): ByteSource | null {
  const length = peek(path) === null ? -1 : statSync(path).size;
  if (length < fromBytes || length > MOST_BYTES) return null;
  // It stays open until the command ends, because another run may replace the file.
  return fileBytes(openSync(path, 'r'));
}

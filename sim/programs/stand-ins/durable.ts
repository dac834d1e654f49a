/** Files that survive a power cut on Linux: atomic replacement, and an append-only journal. */
import {
  closeSync,
  existsSync,
  fsyncSync,
  mkdirSync,
  openSync,
  readFileSync,
  renameSync,
  writeFileSync,
} from 'node:fs';
import { dirname, resolve } from 'node:path';
import { crc32 } from 'node:zlib';

export const readIfPresent = (path: string): Buffer | undefined =>
  existsSync(path) ? readFileSync(path) : undefined;

/** Replaces a file atomically. The new content is durable when the call returns. */
export function replaceFile(path: string, content: Buffer | string): void {
  let folder = dirname(resolve(path));
  mkdirSync(folder, { recursive: true });
  sync(`${path}.new`, 'w', (file) => writeFileSync(file, content));
  renameSync(`${path}.new`, path);
  sync(folder, 'r');
  // The parent folders may be new too.
  while (folder !== process.cwd() && folder !== dirname(folder)) {
    folder = dirname(folder);
    sync(folder, 'r');
  }
}

function sync(path: string, flags: string, write?: (file: number) => void): void {
  const file = openSync(path, flags);
  try {
    write?.(file);
    fsyncSync(file);
  } finally {
    closeSync(file);
  }
}

/** The size of a record's header, which holds its length and checksum. */
const HEAD = 8;

/** The checksum covers the length, so that a run of zeros is not a valid empty record. */
const checksum = (head: Buffer, record: Buffer): number =>
  crc32(record, crc32(head.subarray(0, 4)));

/** An append-only log. A power cut may tear its unsynced records, or leave holes among them. */
export class Journal {
  private readonly file: number;
  private failure: { readonly error: unknown } | undefined;

  /** Passes each record up to the first damaged one to `restore`, and drops the rest. */
  constructor(path: string, restore: (record: Buffer) => void) {
    const bytes = readIfPresent(path) ?? Buffer.alloc(0);
    let end = 0;
    while (end + HEAD <= bytes.length) {
      const head = bytes.subarray(end, end + HEAD);
      const next = end + HEAD + head.readUInt32BE(0);
      const record = bytes.subarray(end + HEAD, next);
      if (next > bytes.length || checksum(head, record) !== head.readUInt32BE(4)) break;
      restore(record);
      end = next;
    }
    // Truncating is not enough: pages that a failed fsync has lost can still be read.
    replaceFile(path, bytes.subarray(0, end));
    this.file = openSync(path, 'a');
  }

  append(record: Buffer): void {
    const head = Buffer.alloc(HEAD);
    head.writeUInt32BE(record.length, 0);
    head.writeUInt32BE(checksum(head, record), 4);
    this.attempt(() => writeFileSync(this.file, Buffer.concat([head, record])));
  }

  sync(): void {
    this.attempt(() => fsyncSync(this.file));
  }

  close(): void {
    closeSync(this.file);
  }

  /** A record after a failed one could not be read back, so the first failure is final. */
  private attempt(call: () => void): void {
    if (this.failure !== undefined) throw this.failure.error;
    try {
      call();
    } catch (error) {
      this.failure = { error };
      throw error;
    }
  }
}

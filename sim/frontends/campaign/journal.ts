/** A campaign's append-only journal: one JSON entry per line, each with a checksum. */
import { appendFileSync, closeSync, existsSync, fdatasyncSync, fstatSync } from 'node:fs';
import { openSync, readSync, truncateSync } from 'node:fs';
import { z } from 'zod';
import { packageVersion } from '../../support/package/index.ts';
import { newerRelease } from '../../support/values/index.ts';
import { digest, entrySchema, parsed, type Entry } from './records.ts';

const NEWLINE = 10;
const CHUNK = 65_536;
const LINE = /^\{"sum":"(\w{16})","entry":(.*)\}\r?$/s;

/** The manifest names the version of Schism that wrote the journal, whatever its format. */
const writerSchema = z.object({ release: z.string() });

export class Journal {
  private readonly descriptor: number;

  /** Truncates an incomplete last line. It was never reported, and would corrupt the next entry. */
  constructor(path: string) {
    this.descriptor = openSync(path, 'a+');
    const { size } = fstatSync(this.descriptor);
    const whole = endOfLastLine(this.descriptor, size);
    // Windows cannot truncate through a descriptor that appends.
    if (whole < size) truncateSync(path, whole);
  }

  /** After this call, the entry survives a process crash. */
  append(entry: Entry): void {
    const json = JSON.stringify(
      entry.type === 'campaign' ? { ...entry, release: packageVersion() } : entry,
    );
    appendFileSync(this.descriptor, `{"sum":"${digest(json)}","entry":${json}}\n`);
  }

  /** After this call, all entries survive a power failure. */
  sync(): void {
    fdatasyncSync(this.descriptor);
  }

  close(): void {
    closeSync(this.descriptor);
  }
}

/** Yields the intact entries, and reports the others to `onDamage`. */
export function* readJournal(
  path: string,
  onDamage: (what: string) => void = () => {},
): Generator<Entry, void> {
  if (!existsSync(path)) return onDamage(`${path} is missing`);
  let number = 0;
  let writer: string | undefined;
  for (const line of linesOf(path)) {
    number++;
    const [, sum, json = ''] = LINE.exec(line ?? '') ?? [];
    if (sum !== digest(json)) {
      onDamage(`${path}:${number} is ${line === null ? 'truncated' : 'damaged'}`);
      continue;
    }
    if (number === 1) writer = parsed(writerSchema, json)?.release;
    const entry = parsed(entrySchema, json);
    if (entry !== null) yield entry;
    else {
      // The checksum is right, so the entry is as its writer meant it.
      const why = newerRelease(writer, packageVersion()) ?? 'another version of Schism wrote it';
      onDamage(`${path}:${number} cannot be read: ${why}`);
    }
  }
}

/** Yields null for a last line without a newline. */
function* linesOf(path: string): Generator<string | null> {
  const descriptor = openSync(path, 'r');
  try {
    let begun: Buffer[] = [];
    for (;;) {
      const buffer = Buffer.allocUnsafe(CHUNK);
      let rest = buffer.subarray(0, readSync(descriptor, buffer));
      if (rest.length === 0) break;
      for (let end; (end = rest.indexOf(NEWLINE)) >= 0; rest = rest.subarray(end + 1)) {
        yield Buffer.concat([...begun, rest.subarray(0, end)]).toString();
        begun = [];
      }
      if (rest.length > 0) begun.push(rest);
    }
    if (begun.length > 0) yield null;
  } finally {
    closeSync(descriptor);
  }
}

function endOfLastLine(descriptor: number, size: number): number {
  const buffer = Buffer.alloc(CHUNK);
  for (let end = size; end > 0; end -= CHUNK) {
    const from = Math.max(0, end - CHUNK);
    const length = readSync(descriptor, buffer, 0, end - from, from);
    const at = buffer.subarray(0, length).lastIndexOf(NEWLINE);
    if (at >= 0) return from + at + 1;
  }
  return 0;
}

/** What a program writes to its disk, what it syncs, and what a crash makes of that. */
import type { DiskImage, ProgramState } from '../programs/index.ts';
import { shortText } from '../programs/words/index.ts';

type Contents = ReadonlyMap<string, Buffer>;

/** Comparing a larger disk after every event would slow the run down. */
const [MOST_FILES, MOST_BYTES] = [100, 100_000];
const MOST_CHANGES = 3;
const EMPTY = Buffer.alloc(0);

/** The disk of one node. */
export class Files {
  private written: Contents = new Map();
  private unsynced: ReadonlySet<string> = new Set();
  private isTooLarge = false;

  /** What has changed since the last call. `isStart`: a new process has just started. */
  changes({ life }: ProgramState, isStart: boolean): string[] {
    if (this.isTooLarge) return [];
    const lost = isStart ? this.losses(contentsOf(life.diskAtStart)) : [];
    const image = life.written();
    const [before, now] = [this.written, contentsOf(image)];
    const isUnsynced = (path: string) => image.get(path)?.beneath !== undefined;
    const removed = [...before.keys()].filter((path) => !now.has(path));
    const changes = [...now].flatMap(([path, bytes]) => {
      const old = before.get(path);
      if (old?.equals(bytes) === true) {
        return this.unsynced.has(path) && !isUnsynced(path) ? [`syncs ${path}`] : [];
      }
      const source = removed.findIndex((other) => before.get(other)?.equals(bytes));
      const what =
        source < 0
          ? writeText(path, old ?? EMPTY, bytes)
          : `renames ${removed.splice(source, 1)[0]} to ${path}`;
      return [`${what}${isUnsynced(path) ? ' (not synced)' : ''}`];
    });
    this.written = now;
    this.unsynced = new Set([...now.keys()].filter(isUnsynced));
    const size = [...now.values()].reduce((sum, { length }) => sum + length, 0);
    this.isTooLarge = now.size > MOST_FILES || size > MOST_BYTES;
    // What a simulated service writes follows from the requests, which have their own lines.
    const own = life.isUserCode ? [...changes, ...removed.map((path) => `deletes ${path}`)] : [];
    return [...lost.slice(0, MOST_CHANGES), ...own.slice(0, MOST_CHANGES)];
  }

  /** Compares what a new process finds with what the previous one wrote. */
  private losses(found: Contents): string[] {
    const lost = [...this.written].flatMap(([path, bytes]) => {
      const left = found.get(path);
      if (left === undefined) return [`has lost ${path}`];
      if (left.equals(bytes)) return [];
      const sizes = `${left.length} of ${bytes.length} bytes are on disk`;
      const end = left.length === 0 ? '' : `: ${tail(left)}`;
      return [`has lost or damaged data in ${path} (${sizes})${end}`];
    });
    this.written = found;
    this.unsynced = new Set();
    return lost;
  }
}

function contentsOf(image: DiskImage): Contents {
  const files = [...image].filter(([, { kind }]) => kind === 'file');
  return new Map(files.map(([path, { bytes }]) => [path, Buffer.from(bytes ?? EMPTY)]));
}

function writeText(path: string, old: Buffer, bytes: Buffer): string {
  if (bytes.length === 0) return `${old.length === 0 ? 'creates' : 'truncates'} ${path}`;
  const isAppend = old.length > 0 && bytes.subarray(0, old.length).equals(old);
  const text = shortText(bytes.subarray(isAppend ? old.length : 0).toString('latin1'), 80);
  return `${isAppend ? 'appends to' : 'writes'} ${path}: ${text}`;
}

/** A torn write shows at the end of a file. */
function tail(bytes: Buffer): string {
  return `${bytes.length > 60 ? '…' : ''}${shortText(bytes.subarray(-60).toString('latin1'), 60)}`;
}

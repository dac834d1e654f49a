/** Story lines for a program's file writes and syncs. */
import { bytesOf, filesOf, type Disk, type ProgramState } from '../../programs/cluster/index.ts';
import { shortText } from '../../programs/wire/index.ts';
import type { Line } from './timeline.ts';

type Contents = ReadonlyMap<string, Buffer>;

/** Comparing a larger disk after every event would slow the run down. */
const [MOST_FILES, MOST_BYTES] = [100, 100_000];
const MOST_CHANGES = 3;
/** `shorten.ts` decides what remains of a long write. */
const LONGEST = 2000;
const EMPTY = Buffer.alloc(0);

/** Python caches its compiled modules by itself. */
const NOISE = /\/__pycache__\//;

type Change = Pick<Line, 'text' | 'tag' | 'quotes'>;

/** The disk of one node. */
export class Files {
  private written: Contents = new Map();
  private unsynced: ReadonlySet<string> = new Set();
  private isTooLarge = false;
  private digest = 0;

  /** What has changed since the last call. */
  changes({ life }: ProgramState, isStart: boolean): Change[] {
    // The files that a new process finds on disk are not its own writes.
    if (isStart) this.writes(life.diskAtStart);
    const writes = this.isTooLarge ? [] : this.writes(life.written());
    // A simulated service's writes follow from its requests, which have their own lines.
    const own = life.isUserCode ? writes : [];
    return own.slice(0, MOST_CHANGES);
  }

  private writes(disk: Disk): Change[] {
    if (this.isTooLarge || disk.digest === this.digest) return [];
    this.digest = disk.digest;
    const files = filesOf(disk).filter(([path]) => !NOISE.test(path));
    const size = files.reduce((sum, [, { data }]) => sum + data.cached.content.size, 0);
    this.isTooLarge = files.length > MOST_FILES || size > MOST_BYTES;
    if (this.isTooLarge) return [];
    const before = this.written;
    const now = new Map(files.map(([path, { data }]) => [path, bytesOf(data.cached.content)]));
    const dirty = files.filter(([, { data }]) => data.dirty.length > 0);
    const unsynced = new Set(dirty.map(([path]) => path));
    const isUnsynced = (path: string) => unsynced.has(path);
    const removed = [...before.keys()].filter((path) => !now.has(path));
    const changes = [...now].flatMap(([path, bytes]) => {
      const old = before.get(path);
      if (old?.equals(bytes) === true) {
        return this.unsynced.has(path) && !isUnsynced(path) ? [changeOf('syncs', path)] : [];
      }
      const source = removed.findIndex((other) => before.get(other)?.equals(bytes));
      const change =
        source < 0
          ? writeOf(path, old ?? EMPTY, bytes)
          : changeOf('renames', `${removed.splice(source, 1)[0]} to ${path}`);
      if (!isUnsynced(path)) return [change];
      return [{ ...change, text: `${change.text} (not synced)`, tag: `${change.tag} unsynced` }];
    });
    this.written = now;
    this.unsynced = unsynced;
    return [...changes, ...removed.map((path) => changeOf('deletes', path))];
  }
}

function changeOf(verb: string, path: string, ...content: string[]): Change {
  const quotes = [path, ...content];
  return { text: `${verb} ${quotes.join(': ')}`, tag: verb, quotes };
}

function writeOf(path: string, old: Buffer, bytes: Buffer): Change {
  if (bytes.length === 0) return changeOf(old.length === 0 ? 'creates' : 'truncates', path);
  const isAppend = old.length > 0 && bytes.subarray(0, old.length).equals(old);
  const text = shortText(bytes.subarray(isAppend ? old.length : 0).toString('latin1'), LONGEST);
  return changeOf(isAppend ? 'appends to' : 'writes', path, text);
}

/** What a sync makes durable. */
import { inodeOf, record, updateInode, type Disk } from './disk.ts';
import { commitsJournal } from './ext4.ts';
import { synced, type Version } from './file-data.ts';
import { commitNames, pendingChanges, restoreFreed, unsyncedIn } from './names.ts';
import { entriesOf, get } from './table.ts';

interface Process {
  readonly disk: Disk;
  readonly world: { persist(synced: Disk, waiting: Disk | null, until?: number): void };
}

interface SyncKind {
  readonly isStrict: boolean;
  /** `fdatasync`, which need not save the times of the file. */
  readonly isDataOnly: boolean;
}

/** A sync covers only what had been written when it began. */
export interface Covered {
  readonly changes: readonly number[];
  readonly files: readonly (readonly [inode: number, version: Version])[];
  readonly journaled: number;
}

/** The syncs of one process that are in flight. They complete in the order in which they began. */
export class Syncs {
  private readonly process: Process;
  private readonly callbacks: ((() => void) | null)[] = [];
  /** The effects of the latest syncs, which have not been applied to the disk yet. */
  private readonly effects: Covered[] = [];

  constructor(process: Process) {
    this.process = process;
  }
  get count(): number {
    return this.callbacks.length;
  }

  /**
   * Syncs a file or a directory and, unless `isStrict`, every other directory. Without `done` the
   * sync is synchronous: the program continues at once, as if all syncs so far had completed.
   * On a slow disk, its clocks are then at `until`.
   */
  begin(inode: number, kind: SyncKind, done: (() => void) | null, until?: number): void {
    const { disk, world } = this.process;
    const effect = coveredBy(disk, inode, kind);
    this.callbacks.push(done);
    if (done === null) for (const earlier of this.effects.splice(0)) makeDurable(disk, earlier);
    const copy = { ...disk };
    if (done === null) {
      makeDurable(disk, effect);
      world.persist({ ...disk }, copy, until);
    } else {
      this.effects.push(effect);
      makeDurable(copy, effect);
      world.persist(copy, null);
    }
  }

  complete(): void {
    const effect = this.effects.length === this.callbacks.length && this.effects.shift();
    if (effect) makeDurable(this.process.disk, effect);
    this.callbacks.shift()?.();
  }
}

export function coveredBy(disk: Disk, number: number, { isStrict, isDataOnly }: SyncKind): Covered {
  const inode = inodeOf(disk, number);
  return {
    changes: isStrict ? unsyncedIn(inode) : pendingChanges(disk),
    files: [[number, inode.data.cached]],
    journaled: commitsJournal(disk, inode, isDataOnly) ? disk.lastChange : 0,
  };
}

export function coveredByAll(disk: Disk): Covered {
  const dirty = entriesOf(disk.inodes).filter(([, { data }]) => data.dirty.length > 0);
  const files = dirty.map(([number, { data }]) => [number, data.cached] as const);
  return { changes: pendingChanges(disk), files, journaled: 0 };
}

export function makeDurable(disk: Disk, { changes, files, journaled }: Covered): void {
  disk.journaled = Math.max(disk.journaled, journaled);
  commitNames(disk, changes);
  for (const [number, version] of files) {
    const data = get(disk.inodes, number)?.data;
    if (data !== undefined) updateInode(disk, number, { data: synced(data, version) });
  }
  record(disk, 'sync');
}

/** The disk as it would be if everything had been synced when it was in the state `earlier`. */
export function withEarlierSync(disk: Disk, earlier: Disk): Disk {
  const copy = { ...disk };
  // A file that was replaced since then returns if the power cut undoes that.
  restoreFreed(copy);
  const { changes, files } = coveredByAll(earlier);
  commitNames(copy, changes);
  for (const [number, version] of files) {
    const data = get(copy.inodes, number)?.data;
    // A file that has been clean in between may count its versions anew.
    const isStillDirty = data?.dirtySince === inodeOf(earlier, number).data.dirtySince;
    if (isStillDirty && version.number <= data.cached.number)
      updateInode(copy, number, { data: synced(data, version) });
  }
  return copy;
}

export function syncAll(disk: Disk): void {
  commitNames(disk, pendingChanges(disk));
  for (const [number, { data }] of entriesOf(disk.inodes)) {
    if (data.dirty.length > 0) updateInode(disk, number, { data: synced(data, data.cached) });
  }
}

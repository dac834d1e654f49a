/** What a sync makes durable. */
import { inodeOf, record, updateInode, type Disk } from './disk.ts';
import { commitsJournal } from './ext4.ts';
import { synced } from './file-data.ts';
import { commitNames, pendingChanges, unsyncedIn } from './names.ts';
import { entriesOf, get } from './table.ts';

interface Process {
  readonly disk: Disk;
  readonly world: { persist(synced: Disk, waiting: Disk | null): void };
}

interface SyncKind {
  readonly isStrict: boolean;
  /** `fdatasync`, which need not save the times of the file. */
  readonly isDataOnly: boolean;
}

type Effect = (disk: Disk) => void;

/** The syncs of one process that are in flight. They complete in the order in which they began. */
export class Syncs {
  private readonly process: Process;
  private readonly callbacks: ((() => void) | null)[] = [];
  /** The effects of the latest syncs, which have not been applied to the disk yet. */
  private readonly effects: Effect[] = [];

  constructor(process: Process) {
    this.process = process;
  }
  get count(): number {
    return this.callbacks.length;
  }

  /**
   * Syncs a file or a directory and, unless `isStrict`, every other directory. Without `done` the
   * sync is synchronous: the program continues at once, as if all syncs so far had completed.
   */
  begin(inode: number, kind: SyncKind, done: (() => void) | null): void {
    const { disk, world } = this.process;
    const effect = effectOf(disk, inode, kind);
    this.callbacks.push(done);
    if (done === null) for (const earlier of this.effects.splice(0)) earlier(disk);
    const copy = { ...disk };
    if (done === null) {
      effect(disk);
      world.persist({ ...disk }, copy);
    } else {
      this.effects.push(effect);
      effect(copy);
      world.persist(copy, null);
    }
  }

  complete(): void {
    if (this.effects.length === this.callbacks.length) this.effects.shift()?.(this.process.disk);
    this.callbacks.shift()?.();
  }
}

/** A sync covers only what had been written when it began. */
function effectOf(disk: Disk, number: number, { isStrict, isDataOnly }: SyncKind): Effect {
  const inode = inodeOf(disk, number);
  const changes = isStrict ? unsyncedIn(inode) : pendingChanges(disk);
  const version = inode.data.cached;
  const journaled = commitsJournal(disk, inode, isDataOnly) ? disk.lastChange : 0;
  return (later) => {
    later.journaled = Math.max(later.journaled, journaled);
    commitNames(later, changes);
    const data = get(later.inodes, number)?.data;
    if (data !== undefined) updateInode(later, number, { data: synced(data, version) });
    record(later, 'sync');
  };
}

export function syncAll(disk: Disk): void {
  commitNames(disk, pendingChanges(disk));
  for (const [number, { data }] of entriesOf(disk.inodes)) {
    if (data.dirty.length > 0) updateInode(disk, number, { data: synced(data, data.cached) });
  }
}

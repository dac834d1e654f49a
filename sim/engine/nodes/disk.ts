/**
 * A node's disk. Writes from persist() wait in order for the next sync, and one sync covers all
 * writes made before it began (group commit). A crash loses unsynced writes.
 */
import { clone, isForkable, merged } from '../clone.ts';
import type { Payload } from '../event.ts';
import { hashPlain } from '../hash.ts';
import type { Mark } from '../hits.ts';
import type { ArmedFailpoint, FileCallLog } from './failpoints.ts';
import type { AnyMessage, DiskRefusal, Effects } from '../protocol.ts';

export interface DiskConfig {
  /** How long a sync takes, in microseconds; 0: every write is durable at once. */
  readonly syncUs: number;
  /** What programs write during the start-up is durable when it ends. */
  readonly hasSyncedStart?: boolean;
  /** A sync ends at the first barrier write, so that a crash can follow each of them. */
  readonly syncsSingly?: boolean;
}

export const defaultDisk: DiskConfig = { syncUs: 500 };

/** A message that is sent only after the preceding write is durable. */
export interface Outgoing {
  readonly kind: 0 | 2;
  readonly to: number;
  readonly payload: Payload;
}

export interface Write {
  readonly token: number;
  readonly fields: object;
  readonly barrier: boolean;
  /** When its sync ends, if its process has already counted on that time. */
  readonly dueAt?: number;
  /** The messages that wait for this write, if any. */
  outbox: Outgoing[] | null;
}

/** The current faults of a disk, as plain data. */
export interface DiskFaults {
  /** Syncs report success, but a crash still loses their data. */
  lyingFsync: boolean;
  /** No sync begins until there is space again. */
  full: boolean;
  /** Like `full`, but the device reports I/O errors. Absent on a healthy disk. */
  failing?: true;
  /** Added to every sync, in microseconds. */
  slowUs: number;
  /** The next crash leaves the last unsynced write half done. */
  tornWrite: boolean;
  /** The next crash leaves a stored entry damaged. */
  corruptEntry: boolean;
}

/** The disk of a node at the moment of a crash. */
export interface PowerLoss<Fields> {
  /** What the last real sync wrote, or null. */
  readonly durable: Fields | null;
  /** Later syncs have completed without writing anything. */
  readonly isLying: boolean;
  /** The fault `torn-write` is armed. */
  readonly isTorn: boolean;
  /** The page cache at the end of the start-up, if that counts as synced. */
  readonly syncedAtStart?: object | undefined;
}

/** A protocol that models its own page cache, as that of programs does. */
export interface WithPageCache {
  /** Returns the durable fields after a crash. It may use only the clocks, `choose` and `log`. */
  onPowerLoss?(
    state: object,
    loss: PowerLoss<object>,
    effects: Effects<AnyMessage, string>,
  ): object;
}

const healthy: DiskFaults = {
  lyingFsync: false,
  full: false,
  slowUs: 0,
  tornWrite: false,
  corruptEntry: false,
};

const NO_FAILPOINTS: readonly ArmedFailpoint[] = [];
const NO_SLOWDOWNS: Disk['slowdowns'] = [];

export class Disk {
  /** What survives a crash; null on a disk that was never written. */
  durable: object | null = null;
  /** What the node believes to be durable during a `lying-fsync` fault. Otherwise null. */
  believed: object | null = null;
  /** See `PowerLoss`. */
  syncedAtStart?: object | undefined;
  /** Writes in order; the first `syncing` of them are covered by the sync in progress. */
  writes: Write[] = [];
  syncing = 0;
  nextToken = 1;
  faults: DiskFaults = merged(healthy, {});
  failpoints = NO_FAILPOINTS;
  /** When the last call that a failpoint has stalled goes on. */
  stalledUntil = 0;
  /** The faults that make `faults.slowUs`, each with its end as far as that is known. */
  slowdowns: readonly { readonly byUs: number; readonly untilUs: number }[] = NO_SLOWDOWNS;
  fileCalls: FileCallLog | null = null;

  /** Whether a message sent now has to wait for a write. */
  get blocked(): boolean {
    const { writes } = this;
    for (let i = writes.length - 1; i >= 0; i--) if ((writes[i] as Write).barrier) return true;
    return false;
  }

  /** When the last write with a `dueAt` ends, or 0. */
  get lastDueAt(): number {
    return this.writes.findLast(({ dueAt }) => dueAt !== undefined)?.dueAt ?? 0;
  }

  /** Why no sync can begin, or null if one can. */
  get refusal(): DiskRefusal | null {
    if (this.faults.failing === true) return 'failing';
    return this.faults.full ? 'full' : null;
  }

  /** Usually one write is pending, and V8 allocates 17 slots on a push to an empty array. */
  write(write: Write): void {
    if (this.writes.length === 0) this.writes = [write];
    else this.writes.push(write);
  }

  /** Holds a message back until every barrier write so far is durable. */
  hold(outgoing: Outgoing): void {
    let last = this.writes.length - 1;
    while (!(this.writes[last] as Write).barrier) last--;
    const write = this.writes[last] as Write;
    if (write.outbox === null) write.outbox = [outgoing];
    else write.outbox.push(outgoing);
  }

  /** Removes and returns the writes that the current sync covers. */
  takeSynced(): Write[] {
    const { writes, syncing } = this;
    this.syncing = 0;
    if (syncing < writes.length) return writes.splice(0, syncing);
    this.writes = [];
    return writes;
  }

  /** Makes the fields durable, or pretends to during a `lying-fsync` fault. */
  settle(fields: object): void {
    if (this.faults.lyingFsync) {
      this.believed = fields;
    } else {
      this.durable = fields;
      this.believed = null;
    }
  }

  /** Makes durable the data that faked syncs have acknowledged. */
  flush(): void {
    if (this.believed === null) return;
    this.durable = this.believed;
    this.believed = null;
  }

  /** What a starting process reads. This includes data that is only in the machine's cache. */
  get content(): object | null {
    return this.believed ?? this.durable;
  }

  /**
   * The process has died but its machine is up, so all writes reach the disk unless the disk
   * refuses them. Messages that waited for a write are never sent.
   */
  writeBack(isRefused = this.refusal !== null): void {
    const { writes, syncing } = this;
    const last = writes[(isRefused ? syncing : writes.length) - 1];
    this.writes = [];
    this.syncing = 0;
    if (last !== undefined) this.settle(last.fields);
  }

  /**
   * Applies a crash to the disk. `choose` picks the result of a torn write or of corruption. `tear`
   * lets a protocol define how its writes tear. `onEffect` hears what the disk's faults did.
   */
  crash(
    choose: (bound: number) => number,
    tear?: () => object | undefined,
    onEffect?: (effect: Mark['effect']) => void,
  ): void {
    if (this.believed !== null) onEffect?.('lying-fsync');
    if (this.faults.tornWrite && this.tear(choose, tear?.())) onEffect?.('torn-write');
    // What faked syncs have acknowledged is lost, so the damage is to what remains.
    this.believed = null;
    if (this.faults.corruptEntry && this.changes(() => this.damage(choose))) onEffect?.('damage');
    this.faults.tornWrite = false;
    this.faults.corruptEntry = false;
    this.writes = [];
    this.syncing = 0;
  }

  /** Whether a process that starts would read something else after the action than before. */
  changes(action: () => unknown): boolean {
    const before = this.content;
    action();
    return differ(before, this.content);
  }

  /** Damages the first stored value that can be damaged; returns its field's name, or null. */
  damage(choose: (bound: number) => number): string | null {
    if (this.durable === null) return null;
    const copy = clone(this.durable) as Record<string, unknown>;
    for (const field of Object.keys(copy)) {
      const value = copy[field];
      if (typeof value !== 'object' || value === null || !isForkable(value)) continue;
      if (value.damage === undefined) continue;
      value.damage(choose);
      this.durable = copy;
      return field;
    }
    return null;
  }

  wipe(): void {
    this.syncedAtStart = undefined;
    this.durable = null;
    this.believed = null;
  }

  fork(): Disk {
    const copy = new Disk();
    // Durable fields and queued writes are never changed in place: sharing them is safe.
    copy.durable = this.durable;
    copy.believed = this.believed;
    for (const { token, fields, barrier, outbox, dueAt } of this.writes) {
      const write = { token, fields, barrier, outbox: outbox?.slice() ?? null };
      copy.write(dueAt === undefined ? write : { ...write, dueAt });
    }
    copy.syncedAtStart = this.syncedAtStart;
    copy.syncing = this.syncing;
    copy.nextToken = this.nextToken;
    copy.failpoints = this.failpoints;
    copy.stalledUntil = this.stalledUntil;
    copy.slowdowns = this.slowdowns;
    copy.fileCalls = this.fileCalls;
    copy.faults = merged(this.faults, {});
    return copy;
  }

  /** Returns whether a write is left half done. `own` is what the protocol's `tear` has left. */
  private tear(choose: (bound: number) => number, own: object | undefined): boolean {
    const before = this.durable;
    const written = this.writes.at(own === undefined ? -1 : 0)?.fields ?? null;
    this.durable = own ?? this.torn(choose);
    // A protocol that returns the write itself says that this is all that can happen to it.
    return differ(before, this.durable) && (own === written || differ(written, this.durable));
  }

  private torn(choose: (bound: number) => number): object | null {
    const write = this.writes.at(-1);
    if (write === undefined) return this.durable;
    const result: Record<string, unknown> = { ...this.durable };
    const written = write.fields as Record<string, unknown>;
    for (const field of Object.keys(written)) {
      if (!(field in result) || choose(2) === 1) result[field] = written[field];
    }
    return result;
  }
}

function differ(one: object | null, other: object | null): boolean {
  return hashPlain(0, one) !== hashPlain(0, other);
}

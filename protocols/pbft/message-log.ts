/**
 * The message log (§4.2): what a replica has received and sent for each sequence number between the
 * watermarks. Forks of a log share one array of slots, so a change replaces the array and the slot
 * instead of mutating them.
 */
import { finish, hashPlain, mix, type Forkable, type Plain } from '../../sim/engine/index.ts';
import type { Batch, Commit, OrderHeader, Prepare, PreparedCertificate } from './messages.ts';

/** The state of one sequence number. Immutable. */
export type Slot = {
  readonly sequence: number;
  /** The pre-prepare accepted in the current view. */
  readonly prePrepare: OrderHeader | null;
  /** The requests of that pre-prepare, or null while only their digest is known. */
  readonly batch: Batch | null;
  /** Votes of the current view, for any digest. */
  readonly prepares: readonly Prepare[];
  readonly commits: readonly Commit[];
  /** prepared(m, v, n, i) and committed-local(m, v, n, i) of §4.2, in the current view. */
  readonly isPrepared: boolean;
  readonly isCommitted: boolean;
  /**
   * The prepared certificate from the latest view in which this slot was prepared. A VIEW-CHANGE
   * message carries these certificates as its set P (§4.4).
   */
  readonly certificate: PreparedCertificate | null;
  /** The requests that `certificate` is for, or null if they are unknown. */
  readonly certified: Batch | null;
};

export function emptySlot(sequence: number): Slot {
  return {
    sequence,
    prePrepare: null,
    batch: null,
    prepares: [],
    commits: [],
    isPrepared: false,
    isCommitted: false,
    certificate: null,
    certified: null,
  };
}

/** A mutable copy of a slot. A spread would produce objects of many V8 shapes, which is slow. */
export function draftOf(slot: Slot): { -readonly [Field in keyof Slot]: Slot[Field] } {
  const { sequence, prePrepare, batch, prepares, commits } = slot;
  const { isPrepared, isCommitted, certificate, certified } = slot;
  return {
    sequence,
    prePrepare,
    batch,
    prepares,
    commits,
    isPrepared,
    isCommitted,
    certificate,
    certified,
  };
}

/** A batch that a replica accepted in an earlier view. */
type EarlierBatch = { readonly sequence: number; readonly digest: string; readonly batch: Batch };

let versions = 0;

export class MessageLog implements Forkable {
  /** Unique in this process: equal versions mean equal contents. */
  version = ++versions;
  /** Ordered by sequence number; replaced when anything changes. */
  list: readonly Slot[] = [];
  /** A later view may order one of these by its digest, even if this replica never prepared it. */
  private earlier: readonly EarlierBatch[] = [];
  /** Caches both results of `hash` for one version. */
  private hashed: { readonly version: number; readonly lanes: readonly number[] } | null = null;

  get(sequence: number): Slot | undefined {
    const slot = this.list[this.indexFor(sequence)];
    return slot?.sequence === sequence ? slot : undefined;
  }

  set(slot: Slot): void {
    const index = this.indexFor(slot.sequence);
    const list = this.list.slice();
    if (index === list.length) list.push(slot);
    else if (list[index]?.sequence === slot.sequence) list[index] = slot;
    else list.splice(index, 0, slot);
    this.replace(list);
  }

  /** The highest sequence number in the log, or 0 if it is empty. */
  get last(): number {
    return this.list[this.list.length - 1]?.sequence ?? 0;
  }

  /** The batch with this digest, if this replica has accepted it at this number in any view. */
  batchOf(sequence: number, digest: string): Batch | null {
    const slot = this.get(sequence);
    if (slot?.prePrepare?.digest === digest && slot.batch !== null) return slot.batch;
    if (slot?.certificate?.prePrepare.digest === digest && slot.certified !== null) {
      return slot.certified;
    }
    return this.earlierBatch(sequence, digest);
  }

  /** Keeps the slot's batch beyond its view, until garbage collection. */
  keepBatch({ sequence, prePrepare, batch }: Slot): void {
    if (prePrepare === null || batch === null) return;
    const { digest } = prePrepare;
    if (this.earlierBatch(sequence, digest) !== null) return;
    this.earlier = [...this.earlier, { sequence, digest, batch }];
    this.version = ++versions;
  }

  /** Garbage collection (§4.3). */
  discardUpTo(sequence: number): void {
    this.earlier = this.earlier.filter((kept) => kept.sequence > sequence);
    this.replace(this.list.filter((slot) => slot.sequence > sequence));
  }

  discard(sequence: number): void {
    this.replace(this.list.filter((slot) => slot.sequence !== sequence));
  }

  fork(): MessageLog {
    const copy = new MessageLog();
    copy.list = this.list;
    copy.earlier = this.earlier;
    copy.version = this.version;
    copy.hashed = this.hashed;
    return copy;
  }

  /** One of two independent 32-bit hashes of the slots. `lane` is 0 or 1 and selects which. */
  hash(lane: number): number {
    if (this.hashed?.version !== this.version) {
      this.hashed = { version: this.version, lanes: [this.sum(0), this.sum(1)] };
    }
    return this.hashed.lanes[lane] as number; // There are two lanes.
  }

  toPlain(): Plain {
    return this.list as unknown as Plain;
  }

  private earlierBatch(sequence: number, digest: string): Batch | null {
    const kept = this.earlier.find((one) => one.sequence === sequence && one.digest === digest);
    return kept?.batch ?? null;
  }

  private replace(list: readonly Slot[]): void {
    this.list = list;
    this.version = ++versions;
  }

  private sum(lane: number): number {
    let sum = 0;
    for (const slot of this.list) sum = (sum + finish(hashPlain(mix(lane, 4), slot, lane))) | 0;
    for (const kept of this.earlier) sum = (sum + finish(hashPlain(mix(lane, 5), kept, lane))) | 0;
    return sum;
  }

  /** The list index for a sequence number. Gaps are rare, so the first guess is usually right. */
  private indexFor(sequence: number): number {
    const { list } = this;
    const guess = sequence - (list[0]?.sequence ?? sequence);
    if (guess >= 0 && list[guess]?.sequence === sequence) return guess;
    let index = list.length;
    while (index > 0 && (list[index - 1] as Slot).sequence >= sequence) index--;
    return index;
  }
}

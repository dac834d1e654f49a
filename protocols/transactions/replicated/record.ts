/** What the groups keep: rows with their votes, and for each client a record of what is decided. */
import type { ClientId, Plain } from '../../../sim/engine/index.ts';

/** One try at a request; an alias, so that it counts as plain data. */
export type Attempt = {
  readonly id: string;
  readonly client: ClientId;
  readonly sequence: number;
};

/** A vote, in the row that it is about: `value` is what the row is to hold. */
export type RowLock = Attempt & { readonly value: Plain };

export type Row = { readonly value: Plain; readonly lock: RowLock | null };

/**
 * What has become of a client's latest request. A client has one at a time, so the next one takes
 * the place: whoever sends it has the answer to the one before, or has given that up.
 */
export type TransactionRecord = {
  readonly sequence: number;
  /** The attempt that was committed, with the answer. */
  readonly committed: { readonly id: string; readonly answer: Plain } | null;
  /** Attempts that never shall be. */
  readonly aborted: readonly string[];
  /** Committed attempts, of earlier requests as well, whose votes may still be in rows. */
  readonly unlocking: readonly string[];
};

export function recordKey(client: ClientId): string {
  return `transaction/${client}`;
}

/** What an attempt has come to; null: nobody has decided yet. */
export function fateOf(
  record: TransactionRecord | null,
  { id, sequence }: Attempt,
): 'committed' | 'aborted' | null {
  if (record === null || record.sequence < sequence) return null;
  if (record.unlocking.includes(id)) return 'committed';
  const isOver = record.sequence > sequence || record.committed !== null;
  return isOver || record.aborted.includes(id) ? 'aborted' : null;
}

/** Of an attempt without a fate. */
export function withCommit(
  record: TransactionRecord | null,
  { id, sequence }: Attempt,
  answer: Plain,
): TransactionRecord {
  const current = recordOf(record, sequence);
  return { ...current, committed: { id, answer }, unlocking: [...current.unlocking, id] };
}

/** Of an attempt without a fate. */
export function withAbort(
  record: TransactionRecord | null,
  { id, sequence }: Attempt,
): TransactionRecord {
  const current = recordOf(record, sequence);
  return { ...current, aborted: [...current.aborted, id] };
}

/** No row has a vote of this attempt any more, so nobody will ask for it. */
export function withoutVotes(record: TransactionRecord, id: string): TransactionRecord {
  return { ...record, unlocking: record.unlocking.filter((other) => other !== id) };
}

function recordOf(record: TransactionRecord | null, sequence: number): TransactionRecord {
  if (record?.sequence === sequence) return record;
  return { sequence, committed: null, aborted: [], unlocking: record?.unlocking ?? [] };
}

/** What the groups store: rows with their votes, and one decision record per client. */
import type { ClientId, Plain } from '../../../sim/engine/index.ts';

/** One attempt at a request. A type alias, so that it type-checks as plain data. */
export type Attempt = {
  readonly id: string;
  readonly client: ClientId;
  readonly sequence: number;
};

/** A vote, stored in its row. `value` is the row's value if the attempt commits. */
export type RowLock = Attempt & {
  readonly value: Plain;
  /** Set if a step writes the row. Reads and appends cannot bring an earlier value back. */
  readonly overwrites?: true;
};

export type Row = {
  readonly value: Plain;
  readonly lock: RowLock | null;
  /** The last committed attempt that has overwritten the value, if any. */
  readonly writer?: string;
};

/**
 * The outcome of a client's latest request. A client has one request at a time, so the next one
 * replaces it: by then the client has received the previous response or given up on it.
 */
export type TransactionRecord = {
  readonly sequence: number;
  /** The attempt that was committed, with the answer. */
  readonly committed: { readonly id: string; readonly answer: Plain } | null;
  /** The aborted attempts. */
  readonly aborted: readonly string[];
  /** Committed attempts, of earlier requests as well, whose votes may still be in rows. */
  readonly unlocking: readonly string[];
};

export function recordKey(client: ClientId): string {
  return `transaction/${client}`;
}

export function isRecordKey(key: string): boolean {
  return key.startsWith(recordKey(''));
}

/** The row once its vote has been committed or aborted. */
export function withoutLock(row: Row, isCommitted: boolean): Row {
  const { lock } = row;
  if (lock === null || !isCommitted) return { ...row, lock: null };
  return { ...row, value: lock.value, lock: null, ...(lock.overwrites && { writer: lock.id }) };
}

/** An attempt's outcome, or null if it is undecided. */
export function fateOf(
  record: TransactionRecord | null,
  { id, sequence }: Attempt,
): 'committed' | 'aborted' | null {
  if (record === null || record.sequence < sequence) return null;
  if (record.unlocking.includes(id)) return 'committed';
  const isOver = record.sequence > sequence || record.committed !== null;
  return isOver || record.aborted.includes(id) ? 'aborted' : null;
}

/** The record with an undecided attempt committed. */
export function withCommit(
  record: TransactionRecord | null,
  { id, sequence }: Attempt,
  answer: Plain,
): TransactionRecord {
  const current = recordOf(record, sequence);
  return { ...current, committed: { id, answer }, unlocking: [...current.unlocking, id] };
}

/** The record with an undecided attempt aborted. */
export function withAbort(
  record: TransactionRecord | null,
  { id, sequence }: Attempt,
): TransactionRecord {
  const current = recordOf(record, sequence);
  return { ...current, aborted: [...current.aborted, id] };
}

/** Drops an attempt whose votes are all gone, since no transaction will ask about it. */
export function withoutVotes(record: TransactionRecord, id: string): TransactionRecord {
  return { ...record, unlocking: record.unlocking.filter((other) => other !== id) };
}

function recordOf(record: TransactionRecord | null, sequence: number): TransactionRecord {
  if (record?.sequence === sequence) return record;
  return { sequence, committed: null, aborted: [], unlocking: record?.unlocking ?? [] };
}

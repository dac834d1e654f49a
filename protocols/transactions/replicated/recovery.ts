/** Whoever meets the vote of another transaction finds out what has become of that, or ends it. */
import type { Plain } from '../../../sim/engine/index.ts';
import { ask, type Context, type Tag } from './context.ts';
import { fateOf, recordKey, withAbort } from './record.ts';
import type { Row, RowLock, TransactionRecord } from './record.ts';
import type { Transaction } from './state.ts';

/** Somebody's vote is in the way: what has become of that transaction? Its record knows. */
export function meet(
  context: Context,
  transaction: Transaction,
  row: string,
  lock: RowLock | null,
): void {
  if (lock === null) return;
  transaction.phase = 'waiting';
  transaction.meets++;
  const key = recordKey(lock.client);
  ask(context, key, { type: 'get', key }, { id: transaction.id, why: 'other', key: row });
}

export function onOtherRecord(
  context: Context,
  transaction: Transaction,
  key: string,
  value: Plain,
): void {
  const { rules, state, effects } = context;
  const row = transaction.rows.find(([name]) => name === key)?.[1] ?? null;
  if (transaction.phase !== 'waiting' || row === null || row.lock === null) return;
  const record = value as TransactionRecord | null;
  const { lock } = row;
  const fate = fateOf(record, lock);
  const isLate = transaction.meets > state.options.patience;
  if (fate !== null || (isLate && !rules.recoveryDecides)) {
    const to: Row = { value: fate === 'committed' ? lock.value : row.value, lock: null };
    ask(context, key, { type: 'cas', key, from: row, to }, tagOf(transaction, key));
  } else if (isLate) {
    const place = recordKey(lock.client);
    const command = { type: 'cas', key: place, from: value, to: withAbort(record, lock) };
    ask(context, place, command, tagOf(transaction, key));
  } else {
    const { backoffMs } = state.options;
    effects.setTimer('backoff', backoffMs, 3 * backoffMs, transaction.id);
  }
}

/** After this answer, whatever it is, everything is read again. */
function tagOf({ id }: Transaction, key: string): Tag {
  return { id, why: 'again', key };
}

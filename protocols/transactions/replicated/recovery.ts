/** Recovery: a transaction that runs into another's vote looks up its outcome, or aborts it. */
import type { Plain } from '../../../sim/engine/index.ts';
import { ask, type Context, type Tag } from './context.ts';
import * as say from './notes.ts';
import { fateOf, recordKey, withAbort, withoutLock } from './record.ts';
import type { RowLock, TransactionRecord } from './record.ts';
import type { Transaction } from './state.ts';

/** Handles a blocking vote by reading its transaction's record. */
export function onBlockingLock(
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
  const isLate = rules.isOutOfPatience(transaction.meets, state.options.patience);
  if (fate !== null || (isLate && !rules.recoveryDecides)) {
    const kind = fate === 'committed' ? 'commit-other' : 'release-other';
    effects.note?.(kind, say.releases(lock.id, key, fate));
    const to = withoutLock(row, fate === 'committed');
    ask(context, key, { type: 'cas', key, from: row, to }, tagOf(transaction, key));
  } else if (isLate) {
    effects.note?.('abort-other', say.abortsOther(lock.id, key));
    const place = recordKey(lock.client);
    const command = { type: 'cas', key: place, from: value, to: withAbort(record, lock) };
    ask(context, place, command, tagOf(transaction, key));
  } else {
    const { backoffMs } = state.options;
    effects.setTimer('backoff', backoffMs, 3 * backoffMs, transaction.id);
  }
}

/** A tag that makes the transaction reread everything, whatever the response is. */
function tagOf({ id }: Transaction, key: string): Tag {
  return { id, why: 'again', key };
}

/**
 * Two-phase commit with votes and decisions in replicated groups, so the coordinator needs no
 * durable state. Phase 1 swaps a lock into each row, which is the vote. The decision is one swap of
 * the record. Gray and Lamport 2006, §4 and §5; the rows follow Peng and Dabek 2010.
 */
import type { Plain, Request, Response } from '../../../sim/engine/index.ts';
import { backOff } from '../answers.ts';
import { answerTo, keysOf, perform, stepsOf, writes } from '../operations.ts';
import { ask, type Context, type Tag } from './context.ts';
import { fateOf, isRecordKey, recordKey, withoutLock, withoutVotes } from './record.ts';
import type { Row, RowLock, TransactionRecord } from './record.ts';
import { onBlockingLock, onOtherRecord } from './recovery.ts';
import type { Transaction } from './state.ts';

type TransactionRequest = Pick<Transaction, 'client' | 'sequence' | 'command' | 'steps'>;

export function onRequest(context: Context, request: Request): void {
  const { state, effects } = context;
  const { client, sequence, command } = request;
  const steps = stepsOf(command);
  // Records share the groups' stores with the rows.
  if (steps === null || keysOf(steps).some(isRecordKey)) {
    effects.respond(request, { type: 'error', code: 'PERMANENT_FAILURE' });
    return;
  }
  const isUnderWay = state.transactions.some(
    (one) => one.client === client && one.sequence === sequence && one.phase !== 'unlocking',
  );
  if (!isUnderWay) attempt(context, { client, sequence, command, steps }, 1);
}

function attempt(context: Context, wish: TransactionRequest, number: number): void {
  const { state, effects } = context;
  const transaction: Transaction = {
    id: `${effects.self}.${state.life}.${++state.begun}`,
    client: wish.client,
    sequence: wish.sequence,
    command: wish.command,
    steps: wish.steps,
    attempt: number,
    phase: 'reading',
    record: null,
    hasRecord: false,
    rows: [],
    meets: 0,
    values: [],
    answer: null,
    locked: [],
    refused: 0,
  };
  state.transactions.push(transaction);
  read(context, transaction);
}

function read(context: Context, transaction: Transaction): void {
  const { id, client, steps } = transaction;
  transaction.phase = 'reading';
  transaction.hasRecord = false;
  transaction.rows = [];
  const key = recordKey(client);
  ask(context, key, { type: 'get', key }, { id, why: 'record', key });
  for (const row of keysOf(steps)) {
    ask(context, row, { type: 'get', key: row }, { id, why: 'row', key: row });
  }
}

/** A group has answered. */
export function onAnswer(context: Context, tag: Plain, response: Response): void {
  const { id, why, key } = tag as unknown as Tag;
  const transaction = context.state.transactions.find((one) => one.id === id);
  if (transaction === undefined || response.type === 'error') return;
  const { value } = response;
  if (why === 'record' || why === 'row') onRead(context, transaction, why, key, value);
  else if (why === 'other') onOtherRecord(context, transaction, key, value);
  else if (why === 'lock') onLock(context, transaction, key, value);
  else if (why === 'decide') onDecided(context, transaction, value);
  else if (why === 'unlock') onUnlocked(context, transaction, key);
  else if (why === 'forget') onForgotten(context, transaction, value);
  else if (why === 'again' && transaction.phase === 'waiting') read(context, transaction);
}

function onRead(
  context: Context,
  transaction: Transaction,
  why: string,
  key: string,
  value: Plain,
): void {
  if (transaction.phase !== 'reading') return;
  if (why === 'record') {
    const record = value as TransactionRecord | null;
    transaction.record = record;
    transaction.hasRecord = true;
    if (record !== null && record.sequence > transaction.sequence) {
      finish(context, transaction, { type: 'error', code: 'DUPLICATE_REQUEST' });
      return;
    }
    const isRetry = context.rules.consultsRecord && record?.sequence === transaction.sequence;
    if (isRetry && record.committed !== null) {
      // An earlier copy of the request was committed, here or elsewhere.
      finish(context, transaction, { type: 'ok', value: record.committed.answer });
      return;
    }
  } else transaction.rows.push([key, value as Row | null]);
  const { hasRecord, rows, steps } = transaction;
  if (!hasRecord || rows.length < keysOf(steps).length) return;
  const blocked = rows.find(([, row]) => row !== null && row.lock !== null);
  if (blocked === undefined) execute(context, transaction);
  else onBlockingLock(context, transaction, blocked[0], blocked[1]?.lock ?? null);
}

/** Phase 1: performs the steps on the values read, and locks every row that they touched. */
function execute(context: Context, transaction: Transaction): void {
  const { steps, rows, command, id } = transaction;
  const performed = perform(
    steps,
    rows.map(([key, row]) => [key, row?.value ?? null]),
  );
  if (performed === null) {
    finish(context, transaction, { type: 'error', code: 'PERMANENT_FAILURE' });
    return;
  }
  const { found, held } = performed;
  transaction.answer = answerTo(command.type, steps, found);
  if ((rows.length === 1 || !context.rules.locksReads) && !steps.some(writes)) {
    finish(context, transaction, { type: 'ok', value: transaction.answer });
    return;
  }
  transaction.values = [...held.entries()];
  transaction.phase = 'locking';
  for (const [key, row] of rows) {
    const to = withLock(context, transaction, key, row);
    ask(context, key, { type: 'cas', key, from: row, to }, { id, why: 'lock', key });
  }
}

/** A row as it was read, with the attempt's vote. */
function withLock({ rules }: Context, transaction: Transaction, key: string, row: Row | null): Row {
  const { id, client, sequence, steps, values } = transaction;
  const value = values.find(([other]) => other === key)?.[1] ?? null;
  const overwrites = rules.namesWriter && steps.some((step) => step[0] === 'w' && step[1] === key);
  const lock: RowLock = { id, client, sequence, value, ...(overwrites && { overwrites }) };
  return { ...row, value: row?.value ?? null, lock };
}

function onLock(context: Context, transaction: Transaction, key: string, value: Plain): void {
  if (transaction.phase !== 'locking') return;
  const { swapped, saw } = value as { readonly swapped: boolean; readonly saw?: Row | null };
  const isOwn = context.rules.recognizesOwnSwap && saw?.lock?.id === transaction.id;
  if (swapped || isOwn) transaction.locked.push(key);
  else transaction.refused++;
  if (transaction.locked.length + transaction.refused < transaction.rows.length) return;
  if (transaction.refused > 0) {
    context.effects.note?.(
      'conflict',
      `abandons ${transaction.id}: a row has changed since it was read`,
    );
    abandon(context, transaction);
  } else decide(context, transaction);
}

/** Phase 2: one swap commits, unless another transaction has already aborted this attempt. */
function decide(context: Context, transaction: Transaction): void {
  const { record, answer } = transaction;
  transaction.phase = 'deciding';
  const to = context.rules.commits(record, transaction, answer);
  swapRecord(context, transaction, to, 'decide');
}

function onDecided(context: Context, transaction: Transaction, value: Plain): void {
  if (transaction.phase !== 'deciding') return;
  const { id, record, answer } = transaction;
  const isSwapped = noteSwap(transaction, value);
  if (isSwapped) transaction.record = context.rules.commits(record, transaction, answer);
  const fate = fateOf(transaction.record, transaction);
  if (isSwapped || (context.rules.recognizesOwnSwap && fate === 'committed')) {
    transaction.phase = 'unlocking';
    context.effects.log({ event: 'commit_applied', context: { transaction: id } });
    unlock(context, transaction, true);
    context.effects.respond(transaction, { type: 'ok', value: answer });
  } else if (fate === null) decide(context, transaction);
  else {
    context.effects.note?.(
      'overruled',
      `abandons ${id}: the replicated record already has a decision`,
    );
    abandon(context, transaction);
  }
}

/** Mohan, Lindsay and Obermarck 1986, §3: when all have acknowledged, the outcome is forgotten. */
function onUnlocked(context: Context, transaction: Transaction, key: string): void {
  if (transaction.phase !== 'unlocking') return;
  transaction.locked = transaction.locked.filter((other) => other !== key);
  if (transaction.locked.length === 0) forget(context, transaction);
}

function forget(context: Context, transaction: Transaction): void {
  const { id, record } = transaction;
  if (context.rules.forgetsCommits && record?.unlocking.includes(id) === true) {
    swapRecord(context, transaction, withoutVotes(record, id), 'forget');
  } else close(context, transaction);
}

function onForgotten(context: Context, transaction: Transaction, value: Plain): void {
  if (noteSwap(transaction, value)) close(context, transaction);
  else forget(context, transaction);
}

/** Swaps the record, expecting the version that this node last saw. */
function swapRecord(
  context: Context,
  { id, client, record: from }: Transaction,
  to: TransactionRecord,
  why: string,
): void {
  const key = recordKey(client);
  ask(context, key, { type: 'cas', key, from, to }, { id, why, key });
}

/** Returns whether the swap succeeded. If not, stores the record's actual value. */
function noteSwap(transaction: Transaction, value: Plain): boolean {
  const { swapped, saw } = value as { readonly swapped: boolean; readonly saw?: Plain };
  if (!swapped) transaction.record = (saw ?? null) as TransactionRecord | null;
  return swapped;
}

/** Abandons this attempt. The next one gets a new id. */
function abandon(context: Context, transaction: Transaction): void {
  const { state, effects } = context;
  effects.log({ event: 'conflict_resolved', context: { transaction: transaction.id } });
  unlock(context, transaction, false);
  if (transaction.attempt >= state.options.attempts) {
    finish(context, transaction, { type: 'error', code: 'TIMEOUT' });
    return;
  }
  transaction.phase = 'waiting';
  transaction.refused = -1;
  backOff(transaction, state.options.backoffMs, effects);
}

export function onBackoffTimer(context: Context, id: string): void {
  const transaction = context.state.transactions.find((one) => one.id === id);
  if (transaction?.phase !== 'waiting') return;
  if (transaction.refused >= 0) {
    read(context, transaction);
    return;
  }
  close(context, transaction);
  attempt(context, transaction, transaction.attempt + 1);
}

/** Releases the attempt's locks. If that fails, the next transaction to find one releases it. */
function unlock(context: Context, transaction: Transaction, isCommitted: boolean): void {
  const { id, rows } = transaction;
  for (const [key, row] of rows) {
    if (!transaction.locked.includes(key)) continue;
    const from = withLock(context, transaction, key, row);
    const to = withoutLock(from, isCommitted);
    ask(context, key, { type: 'cas', key, from, to }, { id, why: 'unlock', key });
  }
}

function finish(context: Context, transaction: Transaction, response: Response): void {
  close(context, transaction);
  context.effects.respond(transaction, response);
}

function close({ state }: Context, transaction: Transaction): void {
  state.transactions = state.transactions.filter((other) => other !== transaction);
}

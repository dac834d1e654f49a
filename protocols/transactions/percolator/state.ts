/** A node's state: rows with versions and locks, transactions, and the oracle's counter. */
import type { ClientId, NodeId, Plain, RequestId } from '../../../sim/engine/index.ts';
import { Table } from '../../common/index.ts';
import { supersede, type Answers } from '../answers.ts';
import type { Homes, Step } from '../operations.ts';
import type { PercolatorEffects, Primary, Timestamp } from './messages.ts';

/** A type alias, not an interface, so that it type-checks as plain data. */
export type PercolatorOptions = Homes & {
  /** The node that issues timestamps. */
  readonly oracle: NodeId;
  /**
   * - `snapshot`: two transactions conflict if both write a key.
   * - `serializable`: reads are locked too, like SELECT … FOR UPDATE, so a write also conflicts
   * with a read.
   */
  readonly isolation: 'snapshot' | 'serializable';
  readonly resendMs: number;
  /** A lock older than this may be treated as abandoned by a crashed coordinator. */
  readonly lockTtlMs: number;
  readonly attempts: number;
  readonly backoffMs: number;
  readonly deduplicate: boolean;
};

export const defaultOptions: PercolatorOptions = Object.freeze({
  oracle: 'n1',
  shards: null,
  placement: Object.freeze({}),
  isolation: 'snapshot',
  resendMs: 50,
  lockTtlMs: 200,
  attempts: 20,
  backoffMs: 5,
  deduplicate: true,
});

type Version = {
  readonly start: Timestamp;
  readonly commit: Timestamp;
  readonly value: Plain;
};

export type RowLock = {
  readonly start: Timestamp;
  readonly primary: Primary;
  readonly value: Plain;
  /** Whether the key keeps its old value, because the transaction only locks it. */
  readonly keeps: boolean;
  /** By the clock of the row's node, in milliseconds. */
  readonly sinceMs: number;
};

/** A key's versions (oldest first), its lock, and the rolled-back transactions. */
export type Row = {
  readonly versions: readonly Version[];
  readonly lock: RowLock | null;
  readonly rolledBack: readonly Timestamp[];
};

const emptyRow: Row = Object.freeze({ versions: [], lock: null, rolledBack: [] });

/** What a coordinator needs after a crash to find out whether it committed. */
type Intent = {
  readonly sequence: number;
  readonly start: Timestamp;
  readonly primary: Primary;
  readonly answer: Plain;
};

export interface Transaction {
  readonly id: string;
  readonly request: RequestId;
  readonly command: string;
  readonly steps: readonly Step[];
  readonly attempt: number;
  /** In the phase `timing`, the transaction waits for its commit timestamp. */
  phase: 'starting' | 'reading' | 'prewriting' | 'timing' | 'committing' | 'backing off';
  start: Timestamp;
  commit: Timestamp;
  /** The value that was read for each key. */
  snapshot: (readonly [key: string, value: Plain])[];
  /** The keys to lock, with their new values. With `keeps`, a key is only locked. */
  writes: (readonly [key: string, value: Plain, keeps: boolean])[];
  primary: Primary | null;
  answer: Plain;
  answered: string[];
}

export interface PercolatorState {
  // On disk.
  rows: Table<Row>;
  intents: Table<Intent>;
  /** The last response to each client, for answering duplicate requests. */
  sessions: Answers;
  /** Oracle state: timestamps up to here may have been issued. */
  reserved: Timestamp;
  /** The incarnation number. It grows with every start, so transaction ids are never reused. */
  life: number;

  // Volatile.
  /** The last timestamp that this node has issued as the oracle. */
  given: Timestamp;
  /** How many transactions this incarnation has started. It numbers their ids. */
  begun: number;
  transactions: Transaction[];
  /** Reads that wait for a lock to be released. */
  waiting: { from: NodeId; id: string; key: string; at: Timestamp }[];
  /** This node's transactions from before a crash whose outcome it is asking for. */
  asked: { client: ClientId; start: Timestamp }[];
  /** Whether the tick timer is running. */
  ticks: boolean;

  readonly nodes: readonly NodeId[];
  readonly options: PercolatorOptions;
}

export function start(
  durable: Partial<PercolatorState> | null,
  options: PercolatorOptions,
  effects: PercolatorEffects,
): PercolatorState {
  const state: PercolatorState = {
    rows: durable?.rows ?? new Table(),
    intents: durable?.intents ?? new Table(),
    sessions: durable?.sessions ?? new Table(),
    reserved: durable?.reserved ?? 0,
    life: (durable?.life ?? 0) + 1,
    given: durable?.reserved ?? 0,
    begun: 0,
    transactions: [],
    waiting: [],
    asked: [],
    ticks: false,
    nodes: effects.nodes,
    options,
  };
  ensureTickTimer(state, effects);
  return state;
}

export function rowOf(state: PercolatorState, key: string): Row {
  return state.rows.get(key) ?? emptyRow;
}

export function transactionOf(state: PercolatorState, id: string): Transaction | undefined {
  return state.transactions.find((one) => one.id === id);
}

/** Keeps the timer running while a message may need resending or a read waits for a lock. */
export function ensureTickTimer(state: PercolatorState, effects: PercolatorEffects): void {
  const { transactions, waiting, asked, options } = state;
  if (state.ticks || transactions.length + waiting.length + asked.length === 0) return;
  state.ticks = true;
  effects.setTimer('tick', options.resendMs, options.resendMs);
}

/** Keeps only a client's latest intent. An earlier request's outcome is no longer available. */
export function recordIntent(state: PercolatorState, client: string, intent: Intent): void {
  const known = state.intents.get(client)?.sequence ?? 0;
  if (known > 0 && known !== intent.sequence) {
    supersede(state.sessions, { client, sequence: Math.min(known, intent.sequence) });
  }
  if (known <= intent.sequence) state.intents.set(client, intent);
}

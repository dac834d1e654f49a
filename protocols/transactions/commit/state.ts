/** A node's state, as a coordinator and as a shard. */
import type { NodeId, Plain, RequestId, WriteToken } from '../../../sim/engine/index.ts';
import { Table } from '../../common/index.ts';
import type { Answers } from '../answers.ts';
import type { Wait } from '../locking/deadlocks.ts';
import { acquire, release, type Age, type Lock, type Mode } from '../locking/locks.ts';
import type { Step } from '../operations.ts';
import type { Answer, CommitEffects, Epoch, Standing, TransactionId } from './messages.ts';
import type { CommitOptions } from './options.ts';

export type Fate = 'committed' | 'aborted';

type Write = readonly [key: string, value: Plain];

/** A persisted yes vote, with everything that the participant needs to commit later. */
export type PreparedRecord = {
  readonly id: TransactionId;
  readonly coordinator: NodeId;
  readonly participants: readonly NodeId[];
  readonly writes: readonly Write[];
  readonly standing: Standing;
  readonly answer: Answer | null;
};

/** A coordinator's commit record, kept until all participants have acknowledged it. */
export type Decision = {
  readonly id: TransactionId;
  readonly participants: readonly NodeId[];
  readonly acknowledged: readonly NodeId[];
};

/** A transaction that this node coordinates. */
export interface Transaction {
  readonly id: TransactionId;
  readonly request: RequestId;
  /** The command's type decides the form of the answer. */
  readonly command: string;
  readonly steps: readonly Step[];
  /** The step indices in execution order. */
  readonly order: readonly number[];
  readonly age: Age;
  readonly attempt: number;
  phase: 'executing' | 'preparing' | 'pre-committing' | 'deciding' | 'backing off';
  /** How many steps are done. */
  position: number;
  /** The value that each step read. */
  values: Plain[];
  /** The shards that have been sent a step. */
  shards: NodeId[];
  /** For each shard that has answered, the workspace that answered. */
  epochs: Epoch[];
  participants: readonly NodeId[];
  /** The nodes that have answered in the current phase. */
  answered: NodeId[];
  /** The number of ticks without any reply. */
  silence: number;
  /** The disk write of the decision. */
  token: WriteToken;
}

/** A transaction at a shard. */
export interface Workspace {
  readonly id: TransactionId;
  readonly coordinator: NodeId;
  readonly age: Age;
  readonly epoch: Epoch;
  writes: Write[];
  /** The position of the last requested step, in execution order. */
  position: number;
  step: Step | null;
  mode: Mode;
  /** Whether `step` is waiting for its lock. */
  waits: boolean;
  /** The last step's result, kept in case the reply is lost. */
  found: Plain;
  phase: 'active' | Standing;
  participants: readonly NodeId[];
  answer: Answer | null;
  /** The number of ticks without a message from the coordinator. */
  silence: number;
  /** Whether it has crashed since its vote and not heard from the coordinator since. */
  wasDown: boolean;
  /** What the other in-doubt participants have reported, unless they count as failed. */
  standings: Report[];
}

/** A peer's answer to an inquiry. */
export type Report = {
  readonly node: NodeId;
  readonly standing: Standing;
  readonly wasDown: boolean;
  /** The number of ticks since it arrived. Absent before the first. */
  readonly silence?: number;
};

export interface CommitState {
  // On disk.
  values: Table<Plain>;
  prepared: readonly PreparedRecord[];
  /** What this node has decided as a participant. */
  outcomes: Table<Fate>;
  /** What this node has decided as a coordinator. */
  decisions: readonly Decision[];
  /** The last response to each client, for answering duplicate requests. */
  sessions: Answers;
  /** The incarnation number. It grows with every start, so transaction ids are never reused. */
  life: number;

  // Volatile.
  /** How many transactions this incarnation has started. It numbers their ids. */
  begun: number;
  transactions: Transaction[];
  workspaces: Workspace[];
  locks: Lock[];
  /** Whether the tick timer is running. */
  ticks: boolean;
  /** At the detector: what each shard has reported. */
  reports: { shard: NodeId; waits: readonly Wait[] }[];
  /** Whether the `detect` timer, which reports waiting transactions, is running. */
  detects: boolean;

  readonly nodes: readonly NodeId[];
  readonly options: CommitOptions;
}

export function transactionOf(state: CommitState, id: TransactionId): Transaction | undefined {
  return state.transactions.find((one) => one.id === id);
}

export function workspaceOf(state: CommitState, id: TransactionId): Workspace | undefined {
  return state.workspaces.find((one) => one.id === id);
}

export function decisionOf(state: CommitState, id: TransactionId): Decision | undefined {
  return state.decisions.find((one) => one.id === id);
}

/** A transaction id starts with its coordinator's name. */
export function coordinatorOf(id: TransactionId): NodeId {
  return id.slice(0, id.indexOf('.'));
}

/** The shard's workspace epoch, or null if it has performed no step of the transaction. */
export function epochAt({ shards, epochs }: Transaction, shard: NodeId): Epoch | null {
  return epochs[shards.indexOf(shard)] ?? null;
}

/** Opens a workspace for a transaction that is new to this shard. */
export function openWorkspace(
  state: CommitState,
  id: TransactionId,
  coordinator: NodeId,
  age: Age,
  epoch: Epoch = 0,
): Workspace {
  const workspace: Workspace = {
    id,
    coordinator,
    age,
    epoch,
    writes: [],
    position: -1,
    step: null,
    mode: 'shared',
    waits: false,
    found: null,
    phase: 'active',
    participants: [],
    answer: null,
    silence: 0,
    wasDown: false,
    standings: [],
  };
  state.workspaces.push(workspace);
  return workspace;
}

export function isInDoubt({ phase }: Workspace): boolean {
  return phase !== 'active';
}

/** All transactions share the tick timer, so only the second tick proves a wait. */
export const LONG_SILENCE = 2;

/** Whether it has voted, and has then been down, kept waiting, or told the outcome by a peer. */
export function hasWaited(workspace: Workspace | undefined, from: NodeId): boolean {
  if (workspace === undefined || !isInDoubt(workspace)) return false;
  return workspace.wasDown || workspace.silence >= LONG_SILENCE || from !== workspace.coordinator;
}

/** The value that a step sees: the transaction's own write, or else the committed value. */
export function heldBy(state: CommitState, { writes }: Workspace, key: string): Plain {
  const own = writes.find(([written]) => written === key);
  return own === undefined ? (state.values.get(key) ?? null) : own[1];
}

/** The workspace's persistent form. */
export function recordOf(workspace: Workspace, standing: Standing): PreparedRecord {
  const { id, coordinator, participants, writes, answer } = workspace;
  return Object.freeze({ id, coordinator, participants, writes: writes.slice(), standing, answer });
}

export function putPrepared(state: CommitState, record: PreparedRecord): void {
  state.prepared = [...state.prepared.filter(({ id }) => id !== record.id), record];
}

/** Removes a workspace and its vote. Returns the claims that get its locks. */
export function forgetWorkspace(state: CommitState, id: TransactionId) {
  state.workspaces = state.workspaces.filter((one) => one.id !== id);
  state.prepared = state.prepared.filter((one) => one.id !== id);
  return release(state.locks, id);
}

/** Keeps the timer running while any message may have to be resent. */
export function ensureTickTimer(state: CommitState, effects: CommitEffects): void {
  const { transactions, workspaces, decisions, options } = state;
  if (state.ticks || transactions.length + workspaces.length + decisions.length === 0) return;
  state.ticks = true;
  effects.setTimer('tick', options.resendMs, options.resendMs);
}

/** Starts a node. Votes and decisions are restored from disk; everything else is lost. */
export function start(
  durable: Partial<CommitState> | null,
  options: CommitOptions,
  effects: CommitEffects,
): CommitState {
  const state: CommitState = {
    values: durable?.values ?? new Table(),
    prepared: durable?.prepared ?? [],
    outcomes: durable?.outcomes ?? new Table(),
    decisions: durable?.decisions ?? [],
    sessions: durable?.sessions ?? new Table(),
    life: (durable?.life ?? 0) + 1,
    begun: 0,
    transactions: [],
    workspaces: [],
    locks: [],
    ticks: false,
    reports: [],
    detects: false,
    nodes: effects.nodes,
    options,
  };
  for (const record of state.prepared) reopen(state, record);
  ensureTickTimer(state, effects);
  return state;
}

/** Restores a prepared transaction and its write locks after a crash. */
function reopen(state: CommitState, record: PreparedRecord): void {
  const { id, coordinator, participants, writes, standing, answer } = record;
  const age: Age = { at: 0, name: id };
  const workspace = openWorkspace(state, id, coordinator, age);
  workspace.writes = writes.slice();
  workspace.phase = standing;
  workspace.participants = participants;
  workspace.answer = answer;
  workspace.wasDown = true;
  for (const [key] of writes) {
    acquire(state.locks, key, { transaction: id, age, mode: 'exclusive' });
  }
}

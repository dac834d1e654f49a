/** A replica's state (§4), and a few shared helpers. */
import type { NodeId, RequestId } from '../../sim/engine/index.ts';
import type { Log, Machine, MachineSnapshot } from '../common/index.ts';
import { emptySlot, type MessageLog, type Slot } from './message-log.ts';
import type {
  Assignment,
  Batch,
  Checkpoint,
  NewView,
  PbftEffects,
  PbftMessage,
  PrePrepare,
  SignedRequest,
  ViewChange,
} from './messages.ts';
import type { PbftOptions } from './options.ts';

/** §4.3: a checkpoint with its proof, 2f + 1 CHECKPOINT messages. Frozen. */
export type CertifiedCheckpoint = {
  readonly sequence: number;
  readonly digest: string;
  readonly proof: readonly Checkpoint[];
};

/** A checkpoint that this replica has taken. Frozen. */
export type OwnCheckpoint = {
  readonly sequence: number;
  readonly digest: string;
  readonly snapshot: MachineSnapshot;
  /** This replica's CHECKPOINT message for it. */
  readonly vote: Checkpoint;
};

/** §4.4: the checkpoint at which a new view starts, and the assignments after it. */
export interface Plan {
  readonly base: CertifiedCheckpoint;
  readonly assignments: readonly Assignment[];
}

/** A batch that was executed; `term` is the view in which it was committed here. */
export type Executed = {
  readonly term: number;
  readonly digest: string;
  readonly batch: Batch;
  /** The requests that took effect. The others were duplicates. */
  readonly applied: Batch;
};

/** §5.1: a batch that was executed when it was prepared, and has not committed yet. */
export type Tentative = Assignment & {
  readonly batch: Batch;
  readonly applied: Batch;
  /** The state to roll back to. */
  readonly before: Machine;
};

/** §5.1: a read that is answered once everything up to `after` is executed. */
type PendingRead = { readonly request: SignedRequest; readonly after: number };

/** When a client first repeated an executed request, in a view that another replica had left. */
type Repetition = RequestId & { readonly view: number; readonly sinceMs: number };

/** The state of a PBFT replica, for rules and invariants that read it. */
export interface PbftState {
  // Persistent state: sent messages depend on it, so it must survive a crash.
  view: number;
  /** False from sending VIEW-CHANGE for `view` until its NEW-VIEW is accepted. */
  isActive: boolean;
  slots: MessageLog;
  /** The last stable checkpoint. Its sequence number is the low watermark h. */
  stable: CertifiedCheckpoint;
  /** Its own checkpoints from the stable one on. */
  checkpoints: readonly OwnCheckpoint[];
  /** The NEW-VIEW of the current view, for replicas that missed it. Null in view 0. */
  newView: NewView | null;

  // Volatile state.
  readonly self: NodeId;
  readonly nodes: readonly NodeId[];
  machine: Machine;
  lastExecuted: number;
  /** The batches that it has executed. The paper's message log is `slots`. */
  log: Log<Executed>;
  tentative: Tentative | null;
  reads: readonly PendingRead[];
  /** The last sequence number that it prepared, and may have executed, before a crash; or 0. */
  readonly preparedBefore: number;
  /** Requests that are not executed yet, at most one per client, in the order of their turns. */
  waiting: readonly SignedRequest[];
  /** On the primary, the last sequence number that it has assigned. */
  lastAssigned: number;
  /** On the primary, the last request of each client that it has assigned in this view. */
  assigned: Record<string, number>;
  /** The latest VIEW-CHANGE of each replica. */
  viewChanges: readonly ViewChange[];
  /**
   * Determines the view-change timeout. Each view change adds one, and every one after the first
   * doubles the timeout (§4.5.2). Each stable checkpoint subtracts one.
   */
  failures: number;
  isTimerRunning: boolean;
  isStatusArmed: boolean;
  checkpointVotes: readonly Checkpoint[];
  /** A certified checkpoint that this replica has not reached. */
  target: CertifiedCheckpoint | null;
  /** How often the target's state has been requested. */
  fetches: number;
  /** Pre-prepares of a view whose NEW-VIEW has not arrived yet. */
  early: readonly PrePrepare[];
  readonly options: PbftOptions;
  /** With read-only requests: the latest repetition of each client. Absent until there is one. */
  repetitions?: readonly Repetition[];
}

/** f: how many replicas may fail in any way (§3). */
export function faultsOf({ nodes }: Pick<PbftState, 'nodes'>): number {
  return faultsTolerated(nodes.length);
}

/** §3: safety and liveness hold while at most ⌊(n − 1) / 3⌋ replicas are faulty. */
export function faultsTolerated(nodeCount: number): number {
  return Math.floor((nodeCount - 1) / 3);
}

/** §4: p = v mod |R|. */
export function primaryOf({ nodes }: Pick<PbftState, 'nodes'>, view: number): NodeId {
  return nodes[view % nodes.length] as NodeId; // There is at least one.
}

export function isPrimary(state: PbftState): boolean {
  return primaryOf(state, state.view) === state.self;
}

/** Whether another replica has asked for a view after the one in which this replica is active. */
export function isDeserted({ isActive, viewChanges }: PbftState): boolean {
  return isActive && viewChanges.length > 0;
}

export function slotAt(state: PbftState, sequence: number): Slot {
  return state.slots.get(sequence) ?? emptySlot(sequence);
}

/** Sends one message to every other replica. */
export function broadcast(message: PbftMessage, effects: PbftEffects): void {
  const { nodes, self } = effects;
  for (let i = 0; i < nodes.length; i++) {
    const node = nodes[i] as NodeId;
    if (node !== self) effects.send(node, message);
  }
}

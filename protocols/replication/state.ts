/** A replica's state. */
import type { NodeId, WriteToken } from '../../sim/engine/index.ts';
import { Machine, type Log, type Pacing } from '../common/index.ts';
import type { Entry, Promised, ReplicationEffects, Waiting } from './messages.ts';
import type { ReplicationOptions } from './options.ts';

/** What a primary knows about a backup's log. */
interface Progress extends Pacing {
  /** The backup's disk has everything up to here. */
  match: number;
  /** The next entry to send. */
  next: number;
}

export interface ReplicationState {
  // On disk.
  /** The epoch that this node has promised. It rejects all earlier ones. */
  epoch: number;
  log: Log<Entry>;

  // Volatile.
  role: 'primary' | 'backup' | 'candidate';
  /** The primary of the epoch, if known. */
  primary: NodeId | null;
  /** Every position up to here has been acknowledged, as far as this node knows. */
  committed: number;
  /** The last position applied to the state machine. */
  applied: number;
  machine: Machine;
  /** Whether the apply timer is running. */
  isApplying: boolean;

  // Primary state.
  progress: Record<NodeId, Progress>;
  /** The last log index that is on this node's disk. */
  stored: number;
  /** Pending disk writes, each with the last log index that it makes durable. */
  writes: { readonly token: WriteToken; readonly index: number }[];
  /** Client requests whose entries are not committed yet. */
  waiting: Waiting[];
  /** Whether the fallback timer is running. */
  isAwaiting: boolean;
  /** Whether the primary has fallen back to acknowledging writes alone. */
  isAlone: boolean;
  /** While it is alone: where its log ended at some time, which the backups have yet to reach. */
  round?: { readonly index: number; readonly sinceMs: number };

  // Candidate state.
  promises: Promised[];

  readonly nodes: readonly NodeId[];
  readonly options: ReplicationOptions;
}

export function newMachine({ deduplicate, dedupWindowMs }: ReplicationOptions): Machine {
  return Machine.empty({ deduplicate, dedupWindowMs });
}

/** Becomes a backup in this epoch. Clients that waited for it as primary get no response. */
export function becomeBackup(
  state: ReplicationState,
  epoch: number,
  primary: NodeId | null,
  effects: ReplicationEffects,
): void {
  if (state.role === 'primary') {
    effects.cancelTimer('heartbeat');
    effects.cancelTimer('fallback');
  }
  state.role = 'backup';
  state.epoch = epoch;
  state.primary = primary;
  state.progress = {};
  state.stored = 0;
  state.writes = [];
  state.waiting = [];
  state.isAwaiting = false;
  state.isAlone = false;
  delete state.round;
  state.promises = [];
  restartFailoverTimer(state, effects);
}

export function restartFailoverTimer(
  { options }: ReplicationState,
  effects: ReplicationEffects,
): void {
  effects.setTimer('failover', options.failoverMinMs, options.failoverMaxMs);
}

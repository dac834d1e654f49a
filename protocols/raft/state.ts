/** The "State" box of Figure 2, and a few shared helpers. */
import type { NodeId, RequestId } from '../../sim/engine/index.ts';
import type { Log, Machine, MachineSnapshot, Pacing } from '../common/index.ts';
import {
  electorateOf,
  type Configuration,
  type ConfigurationAt,
} from './membership/configuration.ts';
import type { AppendEntriesReply, Entry, RaftEffects, RaftMessage } from './messages.ts';
import type { SparseOptions } from './options.ts';

type Role = 'follower' | 'pre-candidate' | 'candidate' | 'leader';

/** What a leader knows of one server. */
export interface Progress extends Pacing {
  nextIndex: number;
  /** Call `noteReached` after changing it. */
  matchIndex: number;
  /** Whether the server has responded since the last CheckQuorum check. */
  active: boolean;
  /** For a learner: when it last responded, by the leader's clock, in milliseconds. */
  respondedAt?: number;
  snapshot: Outgoing | null;
  /** Set from the start of a snapshot until a compaction finds that the server lacks nothing. */
  isCatchingUp?: true;
  /** With flow control only. */
  flow?: Flow;
}

/** The flow control state for one follower (etcd/raft, tracker/progress.go). */
export interface Flow {
  /**
   * In `probe` mode the match point is unknown, so the leader sends one message at a time. In
   * `replicate` mode it keeps a window of messages in flight.
   */
  mode: 'probe' | 'replicate';
  /** Nothing more is sent until a reply arrives. */
  isPaused: boolean;
  /** Unacknowledged messages with entries, oldest first. */
  inflight: readonly InFlight[];
}

interface InFlight {
  readonly lastIndex: number;
  readonly bytes: number;
}

/** A snapshot being sent to a follower. The transfer finishes even if a newer one is taken. */
interface Outgoing {
  readonly lastIncludedIndex: number;
  readonly lastIncludedTerm: number;
  readonly lastConfig: ConfigurationAt | null;
  readonly text: string;
  /** How much of the text has arrived. */
  offset: number;
}

/** §7. Frozen: it is shared between worlds and disks. */
export interface Snapshot {
  readonly lastIncludedIndex: number;
  readonly lastIncludedTerm: number;
  readonly machine: MachineSnapshot;
  /** The configuration as of lastIncludedIndex, or null for the initial one. */
  readonly lastConfig: ConfigurationAt | null;
}

/** A snapshot that is arriving in chunks (Figure 13). */
interface Incoming {
  readonly lastIncludedIndex: number;
  readonly lastIncludedTerm: number;
  text: string;
}

/** What a server knows of its own disk, with asynchronous storage writes. */
export interface Storage {
  /** The log is durable up to here. */
  stableIndex: number;
  /** Pending writes, each with the last index of the current log that it makes durable. */
  writing: readonly { readonly token: number; readonly index: number }[];
  /** Acknowledgements that wait for entries to become durable. */
  acknowledgements: readonly Acknowledgement[];
}

interface Acknowledgement {
  readonly to: NodeId;
  readonly reply: AppendEntriesReply;
}

/** A leadership transfer in progress (dissertation §3.10). */
interface Transfer {
  readonly to: NodeId;
  /** The request that started the transfer. */
  readonly request: RequestId;
  /** TimeoutNow has been sent. */
  readonly isTold: boolean;
}

/** A pending read at the leader (dissertation §6.4). */
export interface Read extends RequestId {
  readonly key: string;
  /** The follower that forwarded the read, or null if the client sent it to the leader. */
  readonly asker: NodeId | null;
  /** The leader's commit index when it started the read; 0 if it cannot start it yet. */
  readIndex: number;
  /** The round of heartbeats that has to be acknowledged. */
  round: number;
}

/** A pending read at a follower. `readIndex` is 0 until the leader replies. */
export type AskedRead = Pick<Read, 'client' | 'sequence' | 'key' | 'readIndex'>;

/** A leader's pending reads and lease (dissertation §6.4). */
export interface ReadState {
  /** The latest round of heartbeats. */
  round: number;
  /** The unconfirmed rounds, oldest first, each with the leader's clock at its start. */
  begun: readonly { readonly round: number; readonly atMs: number }[];
  /** The latest round that each server has acknowledged. */
  acknowledged: Record<NodeId, number>;
  /** The leader's clock when the latest confirmed round began, or null if none is confirmed. */
  confirmedAtMs: number | null;
  /**
   * Whether this leader has sent TimeoutNow to transfer its leadership. The target's election
   * bypasses the lease, so the lease is void from then on.
   */
  isHandedOver: boolean;
  /** Reads that have not been answered yet. */
  waiting: Read[];
}

/** The state of a Raft server, for rules and invariants that read it. */
export interface RaftState {
  // Persistent state on all servers.
  currentTerm: number;
  votedFor: NodeId | null;
  log: Log<Entry>;
  snapshot: Snapshot | null;

  // Volatile state on all servers.
  role: Role;
  leaderId: NodeId | null;
  commitIndex: number;
  lastApplied: number;
  machine: Machine;
  /**
   * This server's clock (ms) when it last heard from a leader of its term, or -1 if it never has.
   * A clock that is behind also gives other negative values.
   */
  leaderContactAt: number;
  incoming: Incoming | null;

  // Volatile state on candidates.
  votesGranted: NodeId[];
  /** The write that holds a candidate's own vote: it counts once it is durable. */
  voteToken: number;

  // Volatile state on leaders.
  progress: Record<NodeId, Progress>;
  /** The leader's entries that are being written. Its own copy counts only once it is durable. */
  persisting: { readonly token: number; readonly index: number; readonly term: number }[];
  /** Whether the batch timer is running. New entries wait for it. */
  isBatching: boolean;

  /** With asynchronous storage writes only. */
  storage: Storage | null;
  /** The last index of the batch being applied, or 0 if there is none. */
  applying: number;

  /** State for reads without a log entry. Null unless this server leads and has needed it. */
  reading: ReadState | null;
  /** Client reads for which this follower has requested a read index. */
  asked: readonly AskedRead[];

  /** Stays set until a leader is known, because the old leader still waits for its target. */
  transfer: Transfer | null;

  /** §6: the current configuration (last), and earlier ones that a truncation could restore. */
  configurations: readonly ConfigurationAt[];
  readonly options: SparseOptions;
}

/** Sends one message to every other server that votes, in the order of the configuration. */
export function sendToVoters(state: RaftState, message: RaftMessage, effects: RaftEffects): void {
  for (const server of electorateOf(configurationOf(state))) {
    if (server !== effects.self) effects.send(server, message);
  }
}

export function latestConfiguration({
  configurations,
}: Pick<RaftState, 'configurations'>): ConfigurationAt {
  return configurations[configurations.length - 1] as ConfigurationAt; // There is at least one.
}

/** §6: a server uses the latest configuration in its log. */
export function configurationOf(state: Pick<RaftState, 'configurations'>): Configuration {
  return latestConfiguration(state).configuration;
}

/** Ends a transfer. It has succeeded only if `leaderId` is the target. */
export function stopTransfer(state: RaftState, effects: RaftEffects, leaderId: NodeId): void {
  const { transfer } = state;
  if (transfer === null) return;
  state.transfer = null;
  effects.cancelTimer('transfer');
  const { request, to } = transfer;
  effects.respond(request, leaderId === to ? { type: 'ok', value: to } : timedOut);
}

const timedOut = Object.freeze({ type: 'error' as const, code: 'TIMEOUT' });

/** The limits of one search run: its fault budgets and its length. */
import type { ProgressScope } from '../progress/index.ts';
import type { AnyMessage } from '../engine/index.ts';
import type { RequestFault } from '../faults/index.ts';
import type { TimedFault, Topology } from '../faults/index.ts';

/** Budgets of one run. */
export interface Scope extends ProgressScope {
  /** Events in a run. */
  readonly horizon: number;
  /** Some runs begin calmly or are longer, by what a decision costs; see `run-length.ts`. */
  readonly adaptsLength?: boolean;
  readonly duplicates: number;
  /** Partitions, one at a time: two sides, or all messages to or from one node. */
  readonly partitions: number;
  /** Byzantine faults. They occur only in a world with Byzantine nodes. */
  readonly lies: number;
  /** From this term, ballot or view on, only the timers of leaders fire. */
  readonly maxEpoch: number;
  /** Client operations. In a world without clients, scripted requests to a leader. */
  readonly operations: number;
  /** Scripted requests other than `put`. Each counts as an operation. */
  readonly requests: readonly RequestFault['command'][];
  /** A `put` is as likely as this many of the `requests` together. Default: 1. */
  readonly putWeight?: number;
  /** With it, timed strategies also draw the faults of replicated systems, such as a bridge. */
  readonly topology?: Topology;
  /** For `timelines`: the faults of a full-length run, if the scenario generates them itself. */
  readonly faultsOf?: (worldSeed: string) => TimedFault[];
  /** For `timelines` and `aimed`. Default: 10 seconds, and at most 100,000 events. */
  readonly timed?: { readonly durationUs: number; readonly maxEvents: number };
  /** The test states a duration that is too short for a long outage. */
  readonly isLengthStated?: boolean;
  /** The protocol tolerates a retry after its session has expired, so an outage begins at once. */
  readonly outlivesSessions?: boolean;
  /** Timed runs differ in length, because the test names no duration. */
  readonly variesShape?: boolean;
  /** The ids of the checks of progress that get no time to recover after the duration. */
  readonly dueAtDuration?: readonly string[];
  /** The programs that a supervisor restarts when they exit. */
  readonly supervised?: readonly string[];
  /** The nodes are classes with clients but no log, so random walks go command by command. */
  readonly hasOnlyCommands?: boolean;
  /** The nodes decide without any request, so random walks go from quorum to quorum. */
  readonly decidesUnasked?: boolean;
  /** Whether a request may change its server's data. Some timed runs aim their faults at these. */
  readonly isWrite?: (message: AnyMessage) => boolean;
  /** Linearizable reads are promised, so a replaced leader is asked; see `read-probe/`. */
  readonly probesReads?: boolean;
  /** Some runs of a class end with the commands of `liveness/every-member-decides` or the like. */
  readonly checksMembers?: boolean;
  /** A violation after a lie from another run counts, even if the class may sign by itself. */
  readonly trustsBorrowedLies?: boolean;
}

export const defaultScope: Scope = Object.freeze({
  horizon: 100,
  crashes: 3,
  drops: 4,
  duplicates: 3,
  partitions: 2,
  lies: 4,
  maxEpoch: 8,
  operations: 4,
  requests: Object.freeze([]),
});

/** The events that each node adds to the horizon. All clients together add the same. */
const HORIZON_EACH = 50;

/**
 * The default scope for a cluster. The same bug takes more messages with more nodes: with 5, runs
 * that reproduce Raft's Figure 8 have 110 to 180 events. Clients double the operations, because
 * their requests must find the leader and some are only reads.
 */
export function scopeFor(nodes: number, hasClients: boolean): Scope {
  const horizon = HORIZON_EACH * (Math.min(nodes, 9) + Number(hasClients));
  return {
    ...defaultScope,
    horizon: Math.max(defaultScope.horizon, horizon),
    operations: defaultScope.operations * (hasClients ? 2 : 1),
  };
}

/** A scope without faults, in which only the order of events varies. */
export const faultless: Scope = Object.freeze({
  ...defaultScope,
  crashes: 0,
  drops: 0,
  duplicates: 0,
  partitions: 0,
  lies: 0,
});

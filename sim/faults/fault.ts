/**
 * Faults as data: each kind with its parameters. Timelines, random plans, schedules and searches
 * all use these types, and `performFault` performs them.
 */
import type { ErrorHit, ErrorPlan, LatencyShape, Plain } from '../engine/index.ts';
import type { FailpointFault } from './failpoint.ts';

/**
 * A node id or a placeholder, resolved when the fault happens. Unknown nodes are ignored.
 * - `{leader}`: the node that believes it leads the highest epoch
 * - `{followers}`: all other nodes that are up
 * - `{byzantine}`, or `{liars}`: the Byzantine nodes
 * - `{minority}`: the leader and the lowest-numbered others, short of a majority
 * - `{majority}`: the rest
 * - `{any}`: a random node on which the fault has an effect
 * - `{nodes:3}`: three nodes, the leader among them
 * - `{region:eu}`: the nodes of a region
 */
export type NodeRef = string;

/**
 * Partitions affect links between nodes, and a client's links only if the client is named (`c1`).
 * Messages that are already in flight still arrive.
 */
export type PartitionFault =
  /** Blocks all links between different sides. A node on no side keeps all its links. */
  | { readonly kind: 'partition'; readonly sides: readonly (readonly NodeRef[])[] }
  /** Cuts each of these nodes off from all other nodes, including each other. */
  | { readonly kind: 'isolate'; readonly nodes: readonly NodeRef[] }
  /** Messages from `from` to `to` are lost. The other direction works. */
  | {
      readonly kind: 'one-way';
      readonly from: readonly NodeRef[];
      readonly to: readonly NodeRef[];
    }
  /** Two sides that see each other only through the bridge. */
  | {
      readonly kind: 'bridge';
      readonly sides: readonly (readonly NodeRef[])[];
      readonly bridge: readonly NodeRef[];
    }
  /** Each node sees a majority, no two the same one (Jepsen's "majorities ring"); from 3 nodes. */
  | { readonly kind: 'majorities-ring' }
  /** Two random halves, chosen when the fault happens. */
  | { readonly kind: 'random-halves' }
  /** A random shape: two sides, isolate, one-way, bridge or ring. Skipped during a partition. */
  | { readonly kind: 'random-partition' }
  /** Each region named here is cut off from every other region. */
  | { readonly kind: 'region-partition'; readonly regions: readonly string[] }
  /** A partition that repeats: down for `downUs`, then up for `upUs`. */
  | {
      readonly kind: 'flapping';
      readonly sides: readonly (readonly NodeRef[])[];
      readonly downUs: number;
      readonly upUs: number;
    };

/** The links of a fault. Default: all between nodes. A client's need its name, or `clients`. */
export type Links = {
  /** Only the links of these nodes and clients, in both directions. */
  readonly between?: readonly NodeRef[];
  /** Only the messages that these send. */
  readonly from?: readonly NodeRef[];
  /** Only the messages that are sent to these. */
  readonly to?: readonly NodeRef[];
  /** An end of a link that is not named may be a client too. */
  readonly clients?: true;
};

/** Faults of links. `ppm` is the probability per message, in parts per million. */
export type MessageFault =
  | (Links & { readonly kind: 'loss'; readonly ppm: number })
  | (Links & { readonly kind: 'duplicate'; readonly ppm: number })
  /** Added to the link's own latency. */
  | (Links & { readonly kind: 'delay'; readonly medianUs: number; readonly shape: LatencyShape })
  /**
   * Delays some messages by up to `byUs`, so that later ones overtake them. On `fifo` links the
   * later ones wait too.
   */
  | (Links & { readonly kind: 'reorder'; readonly ppm: number; readonly byUs: number })
  /** A duplicate arrives 4 to 200 median latencies later. */
  | (Links & { readonly kind: 'replay-old'; readonly ppm: number });

/** With `limit`, the fault spares nodes so that at most that many are down or paused. */
export type NodeFault =
  /** Power loss: unsynced writes are lost, and the machine sends nothing. */
  | { readonly kind: 'crash'; readonly nodes: readonly NodeRef[]; readonly limit?: number }
  /** SIGKILL: the machine stays up, keeps all writes and resets the connections. */
  | {
      readonly kind: 'kill';
      readonly nodes: readonly NodeRef[];
      readonly limit?: number;
      /** The targeted incarnation of each node. A node that has restarted since is spared. */
      readonly lives?: readonly number[];
    }
  /** SIGTERM, then SIGKILL after `graceUs` if the process has not exited. */
  | {
      readonly kind: 'stop';
      readonly nodes: readonly NodeRef[];
      readonly graceUs: number;
      /** They restart after this time, or later once they have exited. */
      readonly restartUs?: number;
      readonly limit?: number;
    }
  /** Kills the process and immediately starts the next version of its program, if any. */
  | { readonly kind: 'upgrade'; readonly nodes: readonly NodeRef[] }
  /** Starts those that are down; the others are left alone. */
  | {
      readonly kind: 'restart';
      readonly nodes: readonly NodeRef[];
      /** The incarnations that are shutting down: the restart is tried again until they exit. */
      readonly lives?: readonly number[];
    }
  /** Crash, and the disk is empty afterwards (amnesia). */
  | { readonly kind: 'wipe'; readonly nodes: readonly NodeRef[]; readonly limit?: number }
  | { readonly kind: 'pause'; readonly nodes: readonly NodeRef[]; readonly limit?: number }
  | { readonly kind: 'resume'; readonly nodes: readonly NodeRef[] }
  /** The clock jumps by `byUs`. At time 0 this models skew. Ending it corrects the clock. */
  | { readonly kind: 'clock-step'; readonly nodes: readonly NodeRef[]; readonly byUs: number }
  /** From now on the clock gains ppm microseconds a second; armed timers keep their time. */
  | { readonly kind: 'clock-drift'; readonly nodes: readonly NodeRef[]; readonly ppm: number };

/** Resets the connections among these nodes, or all connections of a single node. */
export type ConnectionFault =
  | { readonly kind: 'break'; readonly nodes: readonly NodeRef[] }
  /** Drops all later traffic on those connections, without a reset. */
  | { readonly kind: 'blackhole'; readonly nodes: readonly NodeRef[] };

/** Resets all connections at these nodes. For the other ends, they only go silent. */
export type OneSidedBreakFault = {
  readonly kind: 'one-sided-break';
  readonly nodes: readonly NodeRef[];
  /** Once it is performed: the nodes at the other ends. */
  readonly peers?: readonly string[];
};

/** Like `wipe`, but no restart brings the node back. A `heal` replaces it by an empty one. */
export type DestroyFault = { readonly kind: 'destroy'; readonly nodes: readonly NodeRef[] };

/** Kills the process, and damages one of its files. */
export type CorruptFault = { readonly kind: 'corrupt'; readonly nodes: readonly NodeRef[] };

/** Holds the next connection on which a message is sent among these nodes, or to or by one. */
export type StallFault = { readonly kind: 'stall'; readonly nodes: readonly NodeRef[] };

/** Requests to these servers get errors, while their connections live. */
export type ErrorReplyFault = Partial<ErrorPlan> & {
  readonly kind: 'error-reply';
  readonly nodes: readonly NodeRef[];
  /** Set in the event of a hit. */
  readonly hit?: ErrorHit;
};

/** The lookups of these nodes fail, or with `to` their names point to that node. */
export type DnsFault = {
  readonly kind: 'dns';
  readonly nodes: readonly NodeRef[];
  readonly to?: NodeRef;
};

/** Kills the process and immediately restarts it at another IP address. */
export type NewAddressFault = { readonly kind: 'new-address'; readonly nodes: readonly NodeRef[] };

export type DiskFault = {
  readonly kind: 'disk';
  readonly nodes: readonly NodeRef[];
  readonly problem:
    /** Syncs report success, but a crash loses their data. */
    | 'lying-fsync'
    /** The next crash leaves the last unsynced write half done. */
    | 'torn-write'
    /** Crashes now, losing unsynced writes. */
    | 'lose-unsynced'
    /** The next start finds the stored log with an entry lost or corrupted. */
    | 'corrupt-entry'
    /** Every sync that begins takes byUs longer. */
    | 'slow'
    /** No sync of a protocol begins, so its messages keep waiting. Programs get no new block. */
    | 'full'
    /** No sync begins, and programs get EIO, also on reads. */
    | 'failing';
  readonly byUs?: number;
  /** For `lose-unsynced`: see NodeFault. */
  readonly limit?: number;
};

/** The Byzantine behaviours. `byzantine/behaviours.ts` describes each. */
export const behaviourNames = [
  'silent',
  'selective-silence',
  'delay',
  'equivocate',
  'double-vote',
  'corrupt',
  'replay',
  'old-value',
  'stale-certificate',
  'forge',
  'partial-mac',
  'amnesia',
  'twins',
  'collude',
  'lying-view-change',
  'bad-state-transfer',
  'flood',
  'invent',
  'own',
] as const;

export type BehaviourName = (typeof behaviourNames)[number];

/**
 * Makes these nodes Byzantine. Each of their messages may get one of the behaviours, with
 * probability `ppm` (default: the behaviour's own). `to` lists the actors that get conflicting
 * messages or none, while the rest get the originals (default: a random half).
 */
export type ByzantineFault = {
  readonly kind: 'byzantine';
  readonly nodes: readonly NodeRef[];
  readonly behaviours: readonly BehaviourName[];
  readonly ppm?: number;
  readonly to?: readonly NodeRef[];
};

/** One change to a message. With `also`, the original arrives too. */
export type Alteration = {
  /** The path of a field (`entries.0.term`) that is increased by `add` or set to `value`. */
  readonly field?: string;
  readonly add?: number;
  readonly value?: Plain;
  /** A replacement for the whole message. */
  readonly instead?: Plain;
  readonly also?: true;
  /** A delay in microseconds. */
  readonly byUs?: number;
  /** The lie lacks the field with this path, which true messages always have. */
  readonly lacks?: string;
  /** The lie is the true message, but with false evidence at this path. */
  readonly spoils?: string;
  /** The lie holds a message from another run. This says what a later violation does. */
  readonly borrowed?: 'fails' | 'warns';
  /** The message is withheld. */
  readonly silence?: true;
};

/** Alters one message in flight, named by identity (`n2<-n1 AppendEntries#1a2b3c4d`). */
export type LieFault = Alteration & {
  readonly kind: 'lie';
  readonly how: BehaviourName;
  readonly message: string;
};

/** Byzantine faults of a node's state. The nodes count as Byzantine from then on. */
export type ByzantineNodeFault =
  /** Restarts immediately with an empty disk. */
  | { readonly kind: 'amnesia'; readonly nodes: readonly NodeRef[] }
  /** Switches to a second instance with the same identity, which starts as a copy. */
  | { readonly kind: 'twin'; readonly nodes: readonly NodeRef[] };

/** Ends faults of a kind, or all; nodes that are down restart, paused ones resume. */
export type HealFault = {
  readonly kind: 'heal';
  readonly what: 'all' | 'partitions' | 'messages' | 'nodes' | 'clocks' | 'disks' | 'liars';
  /** Clocks keep what they have gained or lost by drift, because a correction would be a jump. */
  readonly keepsOffsets?: true;
};

/** Ends one earlier fault. `forUs` schedules these. */
type EndFault = {
  readonly kind: 'end';
  readonly what:
    | (PartitionFault | MessageFault | DnsFault | DiskFault)['kind']
    | 'clock-step'
    | 'byzantine';
  readonly fault: PartitionFault | MessageFault | DnsFault | DiskFault | NodeFault | ByzantineFault;
};

/** A scripted client request that the node receives immediately. */
export type RequestFault = {
  readonly kind: 'request';
  readonly node: NodeRef;
  readonly command: {
    readonly type: string;
    readonly [field: string]: string | number | readonly (string | number)[];
  };
  /** The request and its answer count in the clients' history. */
  readonly isInHistory?: true;
  /** Its sequence number, which signatures and digests contain. Default: the index of its event. */
  readonly sequence?: number;
  /** In a schedule: it arrives only by a later step. */
  readonly isInFlight?: true;
};

/** Searches use these to drop or duplicate one message, named by identity. */
export type OneMessageFault =
  | { readonly kind: 'lose'; readonly message: string }
  | { readonly kind: 'repeat'; readonly message: string };

/** The node crashes within the step just before, after `sent` of that step's messages. */
export type CutBroadcastFault = {
  readonly kind: 'cut-broadcast';
  readonly node: string;
  readonly sent: number;
  /** Once it is performed: the receivers of the other messages. */
  readonly missed?: readonly string[];
};

/** A `one-way` partition under which a quorum with sound links still owes progress. */
type LastingCutFault = {
  readonly kind: 'lasting-cut';
  readonly from: readonly NodeRef[];
  readonly to: readonly NodeRef[];
};

export type Fault =
  | PartitionFault
  | MessageFault
  | NodeFault
  | ConnectionFault
  | DnsFault
  | NewAddressFault
  | DiskFault
  | HealFault
  | EndFault
  | RequestFault
  | OneMessageFault
  | ByzantineFault
  | LieFault
  | ByzantineNodeFault
  | CutBroadcastFault
  | LastingCutFault
  | DestroyFault
  | CorruptFault
  | StallFault
  | OneSidedBreakFault
  | { readonly kind: 'expire'; readonly node: NodeRef; readonly timer: string }
  | ErrorReplyFault
  | { readonly kind: 'end'; readonly what: 'error-reply'; readonly fault: ErrorReplyFault }
  | FailpointFault
  | { readonly kind: 'end'; readonly what: 'failpoint'; readonly fault: FailpointFault }
  | { readonly kind: 'end'; readonly what: 'stall'; readonly fault: StallFault };

export type FaultKind = Fault['kind'];

/** When a timeline entry happens. */
type Trigger =
  | { readonly type: 'at'; readonly us: number }
  /** `afterUs` after the condition first holds. The wait starts after the previous entry. */
  | { readonly type: 'when'; readonly condition: Condition; readonly afterUs: number };

/** What a timeline can wait for; evaluated after every event on `observe()` of the nodes. */
export type Condition =
  /** A node of `among` (any node if absent) leads an epoch in which no node led before. */
  | { readonly type: 'leader-elected'; readonly among?: readonly NodeRef[] }
  /** Some node (of `among`) has decided at least `position`. */
  | { readonly type: 'decided'; readonly position: number; readonly among?: readonly NodeRef[] }
  /** Some node has reached the epoch. */
  | { readonly type: 'epoch'; readonly epoch: number }
  /** All nodes that are up have the same log length and have decided all of it. */
  | { readonly type: 'converged' }
  /** The n-th event has happened. */
  | { readonly type: 'event'; readonly index: number };

/** One entry of a scenario's timeline. With `forUs`, the fault is undone after that time. */
export interface TimelineEntry {
  readonly trigger: Trigger;
  readonly fault: Fault;
  readonly forUs?: number;
}

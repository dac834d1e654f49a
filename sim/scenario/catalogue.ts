/**
 * The types of what a scenario can name: protocols, invariants and mutants. `sim/load/registry`
 * supplies the values, and a user's own module exports a `ProtocolEntry`.
 */
import type { z } from 'zod';
import type { FaultName, OwnLies, RequestFault } from '../faults/index.ts';
import type {
  AnyMessage,
  AnyProtocol,
  ClientProtocol,
  Command,
  Finding,
  Invariant,
  Mutant,
  NodeId,
  World,
  WorldConfig,
} from '../engine/index.ts';
import type { Tolerance } from '../faults/index.ts';
import type { NodeKind } from './node-kind.ts';
import type { Scenario } from './schema/scenario.ts';

/** The cluster properties from which default options are derived. */
export interface ClusterFacts {
  readonly nodes: number;
  /** The largest median one-way latency of any link, in milliseconds. */
  readonly latencyMs: number;
  /** The longest one-way latency that the network's shape allows without a fault. */
  readonly longestLatencyMs?: number;
  /** How long a disk takes to sync, in milliseconds. */
  readonly syncMs: number;
  /** How long a node takes for each message that it receives, in milliseconds. Default: 0. */
  readonly messageCostMs?: number;
  /** The number of clients. Default: a few. */
  readonly clients?: number;
  readonly failureTolerance: number;
  readonly byzantine: boolean;
  /** Whether replicas recognize a retry by its idempotency key, and how long they remember it. */
  readonly deduplicate: boolean;
  readonly dedupWindowMs: number;
}

/** A command as a scenario writes it. */
export type ScriptCommand = RequestFault['command'];

/** The initial disk contents of a node. `command` is null in a no-op entry. */
export interface InitialNode {
  readonly term: number;
  readonly votedFor: NodeId | null;
  readonly log: readonly { readonly term: number; readonly command: Command | null }[];
}

/** `proposer` is the index of a node. Round 0 stands for no ballot. */
export interface InitialBallot {
  readonly round: number;
  readonly proposer: number;
}

/** The initial disk contents of an acceptor. `command` is null in a no-op. */
export interface InitialAcceptor {
  /** Null if the scenario does not state it. */
  readonly promised: InitialBallot | null;
  readonly accepted: readonly {
    readonly slot: number;
    readonly ballot: InitialBallot;
    readonly command: Command | null;
  }[];
}

export interface InitialProblem {
  readonly node: NodeId;
  readonly message: string;
}

/** A mutant in the catalogue. */
export interface MutantEntry extends Omit<Mutant, 'control'> {
  readonly protocol: string;
  /** True for an equivalent change that no invariant may ever report. */
  readonly control: boolean;
  /** The options that it sets unless a scenario states them, as a scenario writes them. */
  readonly sets?: Readonly<Record<string, unknown>>;
}

/**
 * How the promises for some options and nodes differ from the entry's usual ones. `waived` and
 * `atRisk` may also name checks of the clients' history.
 */
export interface StatedPromises {
  /** The level that holds. Default: the entry's `consistency`. */
  readonly consistency?: ProtocolEntry['consistency'];
  /** The ids of `invariants` that do not apply. They are checked only on request. */
  readonly waived?: readonly string[];
  /** The ids of `invariants` that may fail. They are still checked, so that runs show the harm. */
  readonly atRisk?: readonly string[];
  /** The ids of `unpromised` invariants that hold. They are checked by default. */
  readonly kept?: readonly string[];
  /** The ids of `invariants` that have no subject with these options. That is then no gap. */
  readonly idle?: readonly string[];
  /** False if the cluster may stall after the faults have ended. Default: true. */
  readonly progress?: boolean;
  /** The kinds of faults that void these promises, besides those that no protocol tolerates. */
  readonly untolerated?: readonly FaultName[];
  /** True if a quorum makes progress whatever the links of the other nodes lose. */
  readonly survivesLastingCut?: boolean;
}

/** A scenario that is still being checked. Its invalid sections are missing. */
export type Wanted = Partial<Scenario>;

export interface ObservedChecks {
  /** The ids of `unpromised` invariants that count as those of `invariants`. */
  readonly usual?: readonly string[];
  /** The ids of further ones, which count as `kept`. */
  readonly further: readonly string[];
  /** The level for clients, unless the scenario requires another. */
  readonly consistency?: 'linearizable';
}

/** Reductions and default bounds for the exhaustive search of a protocol. */
export interface ModelChecking {
  /** Nodes are interchangeable: none is named by an option, and the protocol never orders ids. */
  readonly symmetric: boolean;
  /** The default limit on how often each timer fires, summed over all nodes. */
  readonly timers: Readonly<Record<string, number>>;
  /** The default limit on the number of states, for protocols with large states. */
  readonly states?: number;
  /** Whether a message can no longer have any effect. The search verifies this claim. */
  readonly inert?: (message: AnyMessage, receiver: object) => boolean;
}

/** A protocol with all that a search needs: its options, invariants, mutants and promises. */
export interface ProtocolEntry {
  /** Absent for a protocol, whose nodes are state machines that the engine sees into. */
  readonly nodeKind?: NodeKind;
  /** Runs a world until all its programs are ready; throws if they never are. */
  readonly awaitReady?: (world: World) => void;
  /** Without phases: the port of each program that refuses connections until after `lateUs`. */
  readonly lateServers?: (
    world: WorldConfig,
    scenario: Scenario,
    lateUs: number,
  ) => Map<string, number>;
  /** Runs the pending asynchronous checks of finished runs. Returns null if there are none. */
  readonly settle?: () => Promise<void> | null;
  /** The `finally` of a test, for any moment of a run. `call` and `wait` change the world. */
  readonly finalCheck?: {
    call(world: World): Promise<Finding | null>;
    /** Lets a finished run go on for the time that `finally` allows for retries. */
    wait(world: World): void;
    waitUs(world: World): number;
  };
  readonly name: string;
  /** One sentence. */
  readonly description: string;
  /** Creates the protocol with the bugs of the given mutants, by their ids in `mutants`. */
  create(mutants: readonly string[]): AnyProtocol;
  /** The options as a scenario writes them: a strict object in which every field is optional. */
  readonly optionsSchema: z.ZodObject;
  /**
   * Returns all options in the protocol's own format. Each comes from the scenario (validated by
   * `optionsSchema`), else from what the mutants need, else from a default that suits the cluster.
   */
  options(
    written: Readonly<Record<string, unknown>>,
    facts: ClusterFacts,
    mutants: readonly string[],
  ): unknown;
  /** Checks well-formed options against the size of the cluster. */
  optionProblems?(
    written: Readonly<Record<string, unknown>>,
    nodes: number,
    /** The scenario deliberately exceeds the protocol's fault tolerance. */
    beyondTolerance: boolean,
  ): readonly OptionProblem[];
  /** Valid options that make no sense for this cluster. Each is a warning. */
  optionWarnings?(
    written: Readonly<Record<string, unknown>>,
    facts: ClusterFacts,
  ): readonly OptionProblem[];
  /** The timeouts of a built-in protocol that can keep it from serving. Messages name them. */
  timeouts?(written: Readonly<Record<string, unknown>>, facts: ClusterFacts): readonly Timeout[];
  /** The conditions that a search may add to its runs. A modified protocol inherits none. */
  readonly tolerates?: readonly Tolerance[];
  /** A request takes effect once, even if a retry outlives every session. */
  readonly outlivesSessions?: true;
  /** Options that quickly expose bugs with these needs, for `schism mutants`. */
  searchOptions?(needs: readonly string[]): Readonly<Record<string, unknown>>;
  /** Administrative commands that a search sends to the leader besides client operations. */
  searchRequests?(
    written: Readonly<Record<string, unknown>>,
    nodes: readonly NodeId[],
    mutants: readonly string[],
  ): readonly ScriptCommand[];
  /** What an exhaustive search may assume with these options. If absent, it assumes nothing. */
  exhaustion?(written: Readonly<Record<string, unknown>>): ModelChecking;
  /** Validates a command that a scenario sends directly to a node. Null means it is valid. */
  requestProblem?(
    command: ScriptCommand,
    nodes: readonly NodeId[],
    written?: Readonly<Record<string, unknown>>,
  ): string | null;
  /**
   * Returns a client for these options, with the bugs of these mutants. Undefined selects the
   * protocol's own client, or else the default one. A module that builds on the protocol inherits
   * this, so a client that depends on the rules belongs in the protocol.
   */
  client?(options: unknown, mutants: readonly string[]): ClientProtocol | undefined;
  /** The consistency that the protocol guarantees. It is checked unless a scenario sets another. */
  readonly consistency:
    | 'linearizable'
    | 'sequential'
    | 'causal'
    | 'eventual'
    | 'strong-snapshot-isolation'
    | 'read-uncommitted'
    | 'nothing';
  /**
   * What holds with these options and nodes. It replaces `waives`. `mutants` count only for the
   * options that they set.
   */
  promises?(
    written: Readonly<Record<string, unknown>>,
    facts: ClusterFacts,
    mutants?: readonly string[],
  ): StatedPromises;
  /**
   * The options that can weaken `consistency`. With one, default clients check only the level that
   * `promises` states, or none.
   */
  readonly weakenedBy?: readonly string[];
  /** Its transport keeps the order within a link: `fifo` is true unless a scenario sets it. */
  readonly fifo?: boolean;
  /** The invariants that are checked by default. */
  readonly invariants: readonly Invariant[];
  /** Its defaults include `liveness/core-makes-progress` in a search, which sends the requests. */
  readonly promisesProgress?: boolean;
  /**
   * The ids of invariants that these options do not guarantee. They are checked only on request.
   */
  waives?(written: Readonly<Record<string, unknown>>): readonly string[];
  /** The ids of `invariants` that are only steps in the proof of the protocol's guarantees. */
  readonly internal?: readonly string[];
  /** Further invariants. Those that are not `kept` show known weaknesses, and must be named. */
  readonly unpromised?: readonly Invariant[];
  /** Of a user's class or protocol: the defaults that follow from what its nodes observe. */
  observedChecks?(wanted: Wanted): ObservedChecks;
  /** What default clients and those of mutant searches do, if a register does not suit it. */
  readonly operations?: 'list-append' | 'map';
  /** The same for default clients, where it depends on the options. */
  operationsFor?(
    written: Readonly<Record<string, unknown>>,
    mutants: readonly string[],
  ): 'register' | 'counter' | 'append';
  /** Its own invariant for a required level, if the history checker cannot read its replies. */
  decides?(level: string, written: Readonly<Record<string, unknown>>): string | undefined;
  readonly mutants: readonly MutantEntry[];
  /** Protocol-specific forgeries of a message, in addition to those derived from its structure. */
  readonly lies?: OwnLies;
  /** The exact list of node names, if they are not n1, n2, … */
  readonly hosts?: readonly NodeId[];
  /** Imports of its programs that cannot run in a simulation, each with a fix. */
  readonly obstacles?: readonly string[];
  /** It replicates the scenario's `state_machine` in place of the key-value store. */
  readonly hasOwnMachine?: true;
  /** Set if every node writes to every other. A cluster that is too large is then refused. */
  readonly allToAll?: {
    /** Whether this kind of message is sent over every link. */
    readonly selects: (message: { readonly type: string }, options: unknown) => boolean;
    /** 2 if each such message has a timer pending beside it. Default: 1. */
    readonly eventsEach?: number;
  };
  /** Changes the world of a run, where the protocol has clients or a network of its own. */
  configure?(world: WorldConfig, scenario: Scenario): WorldConfig;
  /** Builds the disk contents for a node whose `initial` is a log. */
  initialDurable?(node: InitialNode, options: unknown): object;
  /** Checks and builds all disks, for a protocol whose `initial` has promises and acceptances. */
  readonly initialAcceptors?: {
    problems(
      nodes: readonly InitialAcceptor[],
      written: Readonly<Record<string, unknown>>,
    ): readonly InitialProblem[];
    disks(nodes: readonly InitialAcceptor[], options: unknown): object[];
  };
}

/** The names that are available when a scenario is loaded and prepared. */
export interface Catalogue {
  readonly protocols: ReadonlyMap<string, ProtocolEntry>;
  /** Invariants over the client history, available for every protocol. */
  readonly historyInvariants: readonly Invariant[];
  /** The client for protocols without their own. If null, such protocols have no clients. */
  readonly defaultClient: ClientProtocol | null;
  /** The error of each module that failed to load, by its name in the scenario. */
  readonly failures?: ReadonlyMap<string, string>;
}

export interface OptionProblem {
  readonly option: string;
  readonly message: string;
}

export interface Timeout {
  /** Its path in `options`. */
  readonly option: string;
  /** Whether the scenario sets it. */
  readonly isStated: boolean;
  readonly leastMs: number;
  readonly mostMs: number;
  /** How long the answers take for which it waits. */
  readonly neededMs: number;
  /** Whether the cluster gets its first leader only after it has expired. */
  readonly precedesLeader: boolean;
}

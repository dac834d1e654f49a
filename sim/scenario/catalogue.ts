/**
 * What a scenario may name: protocols, invariants, mutants. Only shapes; `sim/registry` fills them,
 * and a user's own module exports a `ProtocolEntry`.
 */
import type { z } from 'zod';
import type { OwnLies, RequestFault } from '../faults/index.ts';
import type {
  AnyMessage,
  AnyProtocol,
  ClientProtocol,
  Command,
  Invariant,
  Mutant,
  NodeId,
  World,
  WorldConfig,
} from '../engine/index.ts';
import type { Scenario } from './schema/scenario.ts';

/** What default options are derived from. */
export interface ClusterFacts {
  readonly nodes: number;
  /** The largest median one-way latency of any link, in milliseconds. */
  readonly latencyMs: number;
  /** How long a disk takes to sync, in milliseconds. */
  readonly syncMs: number;
  readonly failureTolerance: number;
  readonly byzantine: boolean;
  /** Whether a retry is known by its key, and for how long replicas remember it. */
  readonly deduplicate: boolean;
  readonly dedupWindowMs: number;
}

/** A command as a scenario writes it. */
export type ScriptCommand = RequestFault['command'];

/** Where a node begins, when not with an empty disk; `command` is null in a no-op. */
export interface InitialNode {
  readonly term: number;
  readonly votedFor: NodeId | null;
  readonly log: readonly { readonly term: number; readonly command: Command | null }[];
}

/** A mutant in the catalogue. */
export interface MutantEntry extends Omit<Mutant, 'control'> {
  readonly protocol: string;
  /** True for an equivalent change that no invariant may ever report. */
  readonly control: boolean;
}

/** What makes exhaustive search of a protocol smaller, and its default bounds. */
export interface Exhaustion {
  /** Nodes are interchangeable: none is named by an option, and the protocol never orders ids. */
  readonly symmetric: boolean;
  /** How often timers of a name fire over all nodes, unless the user says otherwise. */
  readonly timers: Readonly<Record<string, number>>;
  /** At how many states it ends unless the user says otherwise, where states are large. */
  readonly states?: number;
  /** Messages that can do nothing any more; the claim is checked in everything explored. */
  readonly inert?: (message: AnyMessage, receiver: object) => boolean;
}

export interface ProtocolEntry {
  /** Runs a world until all its programs are ready; throws if they never are. */
  readonly awaitReady?: (world: World) => void;
  /** Without phases: the port of each program that refuses connections until after `lateUs`. */
  readonly lateServers?: (
    world: WorldConfig,
    scenario: Scenario,
    lateUs: number,
  ) => Map<string, number>;
  /** Runs the asynchronous checks that ended runs have asked for; null: none is waiting. */
  readonly settle?: () => Promise<void> | null;
  readonly name: string;
  /** One sentence. */
  readonly description: string;
  /** The protocol, with the given mutants' errors; ids are those of `mutants`. */
  create(mutants: readonly string[]): AnyProtocol;
  /** Options as a scenario writes them: a strict object in which every field may be left out. */
  readonly optionsSchema: z.ZodObject;
  /**
   * Every option, in the protocol's own shape: what a scenario says (checked by `optionsSchema`),
   * else what its mutants need, else what suits the cluster.
   */
  options(
    written: Readonly<Record<string, unknown>>,
    facts: ClusterFacts,
    mutants: readonly string[],
  ): unknown;
  /** What is wrong with options of the right shape in a cluster of so many nodes. */
  optionProblems?(
    written: Readonly<Record<string, unknown>>,
    nodes: number,
    /** The scenario goes beyond what the protocol can survive, and means it. */
    beyondTolerance: boolean,
  ): readonly OptionProblem[];
  /** Options under which errors with these needs show soon, for `schism mutants`. */
  searchOptions?(needs: readonly string[]): Readonly<Record<string, unknown>>;
  /** What a search asks a leader for beside operations, with these options and mutants. */
  searchRequests?(
    written: Readonly<Record<string, unknown>>,
    nodes: readonly NodeId[],
    mutants: readonly string[],
  ): readonly ScriptCommand[];
  /** What an exhaustive search may assume of the protocol with these options; absent: nothing. */
  exhaustion?(written: Readonly<Record<string, unknown>>): Exhaustion;
  /** What is wrong with a command that a scenario puts into a node's hands; null: nothing. */
  requestProblem?(command: ScriptCommand, nodes: readonly NodeId[]): string | null;
  /**
   * Clients that suit these options, with the errors of these mutants; undefined: the protocol's
   * own, or the common ones.
   */
  client?(options: unknown, mutants: readonly string[]): ClientProtocol | undefined;
  /** What clients of this protocol are promised; a run without a requirement is held to it. */
  readonly consistency:
    | 'linearizable'
    | 'sequential'
    | 'causal'
    | 'eventual'
    | 'strong-snapshot-isolation'
    | 'read-uncommitted'
    | 'nothing';
  /** Its transport keeps the order within a link: `fifo` is true unless a scenario sets it. */
  readonly fifo?: boolean;
  /** Everything that is checked unless a scenario says otherwise. */
  readonly invariants: readonly Invariant[];
  /** Ids of those that these options, as written, do not promise: checked only when asked for. */
  waives?(written: Readonly<Record<string, unknown>>): readonly string[];
  /** What a scenario may ask for beyond that: known weaknesses. */
  readonly unpromised?: readonly Invariant[];
  /** What clients do when a mutant is searched; left out: a register, or strings that grow. */
  readonly operations?: 'list-append' | 'map';
  readonly mutants: readonly MutantEntry[];
  /** What a byzantine node might say in place of a message, beside what its structure offers. */
  readonly lies?: OwnLies;
  /** The names of its nodes, where they are not n1, n2, …: then there are exactly these. */
  readonly hosts?: readonly NodeId[];
  /** What its programs import although it cannot run in a simulation, each with its remedy. */
  readonly obstacles?: readonly string[];
  /** It replicates the scenario's `state_machine` in place of the key-value store. */
  readonly hasOwnMachine?: true;
  /** Changes the world of a run, where the protocol has clients or a network of its own. */
  configure?(world: WorldConfig, scenario: Scenario): WorldConfig;
  /** What a disk holds for a node that does not begin empty; absent: it always does. */
  initialDurable?(node: InitialNode, options: unknown): object;
}

/** The table of names that loading and preparing a scenario ask. */
export interface Catalogue {
  readonly protocols: ReadonlyMap<string, ProtocolEntry>;
  /** What may be asked of what clients see, whatever the protocol. */
  readonly historyInvariants: readonly Invariant[];
  /** How clients behave when their protocol does not say; null: such a protocol has no clients. */
  readonly defaultClient: ClientProtocol | null;
  /** Modules that could not be loaded, by the name a scenario gives them: why not. */
  readonly failures?: ReadonlyMap<string, string>;
}

export interface OptionProblem {
  readonly option: string;
  readonly message: string;
}

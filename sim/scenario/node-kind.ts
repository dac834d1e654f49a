/** What the search, the shrinker and the reports need to know about the nodes of a scenario. */
import type { AnyMessage, Plain, RunFact, World } from '../engine/index.ts';
import type { Draw, FaultModel, TimedFault } from '../faults/index.ts';
import type { MachinePlan } from './schema/machine.ts';
import type { Scenario } from './schema/scenario.ts';
import type { Edit } from './write/edit.ts';

export interface NodeKind {
  /** Its nodes are processes, which a search runs only in the order of time. */
  readonly runsPrograms?: boolean;
  /** The engine sees roles, epochs and logs, so abstract states and all probes apply. */
  readonly showsRoles: boolean;
  /** What a failure is shrunk and told by when its scenario has no fault model. */
  readonly failsBy: 'events' | 'faults';
  readonly budgets: {
    /** The work of shrinking a timeline; see `workOf`. */
    readonly shrink: number;
    /** If set, a test shrinks in proportion to its own work, and may do at least this much. */
    readonly leastAllowance?: number;
    /** The allowance of a shrink, if it is the same for every test. */
    readonly allowance?: number;
    /** A failing run with more work than this is shrunk with fewer tries. Default: none is. */
    readonly costlyRun?: number;
    /** The work of shrinking by events, if it is less than usual. */
    readonly byEvents?: number;
    /** The events in a batch of a campaign: a few tenths of a second. */
    readonly batch: number;
    /** The work of the second shrink, in any order. */
    readonly anyOrder?: number;
  };
  /** Makes the `RunTeller` of one run (sim/report/story). Default: the story of a protocol. */
  readonly story?: (scenario: Scenario) => object;
  /** The machines of one run, which the nodes get in place of options. */
  readonly machine?: (scenario: Scenario, seed: string) => MachinePlan;
  /** Where a site of `interruptions` is, such as `node.go:41`, if a run has just reported it. */
  readonly sourceLineOf?: (host: string, site: number) => string | null;
  /** Hides the secrets that these nodes were given, as a report does. */
  readonly maskSecrets?: (text: string) => string;
  /** Draws the faults of one run. A search then leaves their timing to this function. */
  readonly drawFaults?: (model: FaultModel, draw: Draw) => TimedFault[];
  readonly requests?: PlannedRequests;
  /** Whether a request may change its server's data. With it, a search aims faults at writes. */
  readonly isWrite?: (message: AnyMessage) => boolean;
  /** The calls that the clients of a run have begun, if a scenario's `calls` can select them. */
  readonly calls?: (world: World) => ClientCall[];
  /** The requests of a run that a scenario's `kept_requests` can select. */
  readonly removableRequests?: (world: World) => { readonly host: string; readonly id: string }[];
  /** A coarse hash of a run's last state, in place of the abstract state. */
  readonly stateOf?: (world: World) => number;
  /** What a node's state shows to the invariants, if most events leave that as it is. */
  readonly shownBy?: (state: object) => Plain;
  /** What a run that has ended adds to the tally. */
  readonly tally?: (world: World, scenario: Scenario) => (readonly [RunFact, number])[];
  /** They run in the simulated Node.js, so a replay of each shows whether it is deterministic. */
  readonly isCheckedByReplay?: boolean;
  /** Their code imports `dgram`, or is an executable, which may do anything. */
  readonly maySendDatagrams?: boolean;
  /** Keeps a result about these nodes on disk, for as long as their code and settings stay. */
  readonly cache?: <Value>(key: unknown) => CachedResult<Value>;
  /** Whether a node in this thread has got a result of `Math` that differs from the host's. */
  readonly hasMathDiffered?: () => boolean;
}

/** One call of a test's client function. See `calls` in the schema. */
export interface ClientCall {
  readonly host: string;
  readonly at: number;
  readonly draws: number;
}

/** Its key and value are JSON. */
export interface CachedResult<Value> {
  recall(): Value | undefined;
  store(value: Value): void;
  /** Stores the value unless it took hardly any time since this object was made. */
  storeIfSlow(value: Value): void;
}

/** Requests that are drawn before a run, so that a shrink can remove any of them. */
export interface PlannedRequests<Request = { readonly at: number }> {
  /** In order of time. */
  of(scenario: Scenario, seed: string): Request[];
  /** The scenario with only these requests, and the edit that does the same to its text. */
  only(scenario: Scenario, requests: Request[]): { scenario: Scenario; edit: Edit };
}

const protocolKind: NodeKind = {
  showsRoles: true,
  failsBy: 'events',
  budgets: { shrink: 5_000_000, batch: 60_000 },
};

/** A class cannot be copied, so each candidate of a shrink builds its nodes again. */
export const classKind: NodeKind = {
  ...protocolKind,
  budgets: { ...protocolKind.budgets, allowance: 500_000 },
};

interface Entry {
  decides?(level: string, written: Scenario['options']): string | undefined;
  readonly nodeKind?: NodeKind;
}

/** A prepared run, or a scenario with its catalogue. */
export type WithNodes = { readonly scenario: Scenario } & (
  | { readonly entry: Entry }
  | { readonly catalogue: { readonly protocols: ReadonlyMap<string, Entry> } }
);

export function nodeKindOf(of: WithNodes): NodeKind {
  return entryIn(of)?.nodeKind ?? protocolKind;
}

export function entryIn(of: WithNodes): Entry | undefined {
  return 'entry' in of ? of.entry : of.catalogue.protocols.get(of.scenario.protocol);
}

/** What a test has. The parts of a message that do not fit it are left out. */

/** A timeout that explains why the runs served no client. Its fields become data of the reason. */
export type TimeoutData = {
  /** The key of the scenario. */
  readonly timeout: string;
  readonly leastMs: number;
  readonly mostMs: number;
  /** How long the answers take for which it waits. */
  readonly neededMs: number;
};

/** What the runs show, even if their scenario is unknown. */
export interface RunFeatures {
  /** A search or a property made the runs. */
  readonly search: boolean;
  readonly exhaustiveSearch: boolean;
  /** The user has chosen a number of runs, and so can allow more. */
  readonly runBudget: boolean;
  readonly severalRuns: boolean;
  /** A run used up `max_events`. */
  readonly cutRuns: boolean;
  /** A fault that was still in force has excused a stall. */
  readonly excusedStall: boolean;
  /** A fault was injected. */
  readonly faults: boolean;
  /** An injected fault may have removed synced data. */
  readonly diskFaults: boolean;
  /** These three are fields that a class observes. */
  readonly role: boolean;
  readonly quorum: boolean;
  readonly electorates: boolean;
  /** The class observes a Raft's log in place of `decisions`. */
  readonly raftLog: boolean;
}

/** What the scenario states, and what follows from it and its runs. */
export interface TestFeatures extends RunFeatures {
  readonly programs: boolean;
  readonly setup: boolean;
  readonly oneNode: boolean;
  /** A node of a class has led, or there is only one. */
  readonly leader: boolean;
  readonly loss: boolean;
  readonly byzantineNodes: boolean;
  readonly beyondTolerance: boolean;
  readonly schedule: boolean;
  /** The run ends with its schedule, whatever the duration. */
  readonly stopAfterSchedule: boolean;

  readonly clients: boolean;
  readonly severalClients: boolean;
  /** The timeline, the schedule or a search sends requests without a client. */
  readonly requests: boolean;
  /** Schism generates the clients' operations, and some are reads. */
  readonly generatedReads: boolean;
  /** The clients use registers, and write no value twice. */
  readonly uniqueValues: boolean;
  readonly finalReads: boolean;

  /** The scenario asks for faults, or its runs had some. */
  readonly plannedFaults: boolean;
  /** It limits the kinds of faults that a search may inject. */
  readonly faultModel: boolean;
  /** These four are kinds of faults that it asks for or allows. */
  readonly crashFault: boolean;
  readonly stopFault: boolean;
  readonly breakFault: boolean;
  readonly byzantineFault: boolean;
  readonly bounds: boolean;
  readonly epochBound: boolean;
  readonly requestBound: boolean;

  /** It expires before the answers for which it waits. */
  readonly shortTimeout: TimeoutData | false;
  /** It delays the first leader until the run is over. */
  readonly longTimeout: TimeoutData | false;
  /** The same for a timeout that the scenario does not state. */
  readonly longDefaultTimeout: TimeoutData | false;
}

/** Those that only the place of one code knows. */
interface LocalFeatures {
  /** These three are about the entry of `faults` that was not injected. */
  readonly entryNamesLeader: boolean;
  readonly entryHasCondition: boolean;
  readonly entryAfterEnd: boolean;
  /** These three are about a kind of fault that hit nothing. Another kind would serve. */
  readonly otherKind: boolean;
  /** The nodes may have what it needs, and the test or the seed gives its time. */
  readonly entryMayHit: boolean;
  readonly drawnKindMayHit: boolean;
  /** The test has no check besides those of the reason, so it cannot skip them. */
  readonly onlyChecks: boolean;
  /** They check agreement, and at each position only one node has decided. */
  readonly loneDecisions: boolean;
  /** The protocol is not a built-in one. */
  readonly ownCode: boolean;
  /** `partition_probability` is 1. */
  readonly certainPartitions: boolean;
  /** An entry of `known` that ended runs lacks `continue: true`, and may be given that. */
  readonly continuableEntry: boolean;
  /** These three are arguments of `schism try`: URLs, `--login`, and a key in `--header`. */
  readonly urls: boolean;
  readonly login: boolean;
  readonly credentials: boolean;
}

export type Features = TestFeatures & LocalFeatures;
export type Feature = keyof Features;

/** What the list of strategies may ask about a test. */
import type { FaultModel } from '../faults/index.ts';

/** The facts about a test that decide which strategies suit it. Each is false by default. */
export interface Traits {
  readonly mayLie?: boolean;
  /** Its invariants about progress hold whatever the Byzantine nodes do. */
  readonly toleratesLies?: boolean;
  /** Safety depends on clocks, as with leases. */
  readonly leansOnClocks?: boolean;
  /** Bounded liveness is among its invariants. */
  readonly promisesProgress?: boolean;
  /** A liveness invariant needs the whole fault-free phase, which only some strategies give. */
  readonly needsWholePhase?: boolean;
  /** Its protocol treats silence as a crash. */
  readonly assumesSynchrony?: boolean;
  /** Its nodes are ordinary programs, which read clocks and may be paused. */
  readonly runsPrograms?: boolean;
  /** See `Protocol.isCostlyToCopy`. */
  readonly isCostlyToCopy?: boolean;
  /** See `Scope.hasOnlyCommands`. */
  readonly hasOnlyCommands?: boolean;
  /** See `Scope.decidesUnasked`. */
  readonly decidesUnasked?: boolean;
  /** The programs are checked as a Raft, so they report roles and terms. */
  readonly runsRaft?: boolean;
  /** The search chooses the length and the load of each run. */
  readonly variesShape?: boolean;
  readonly hasClients?: boolean;
  /** It has leaders, and a client each for an old and a new one. */
  readonly mayServeStale?: boolean;
  /** Its scenario has faults at fixed or random times. */
  readonly hasTimeline?: boolean;
  /** Its runs last longer than those of `swarm`. */
  readonly isLong?: boolean;
  /** Its requirement is checked only at the end of a whole timed run. */
  readonly hasFinalReads?: boolean;
  /** It must survive outages of all nodes. */
  readonly hasTotalOutages?: boolean;
  /** It asks for kinds of faults that only `extra-faults` injects. */
  readonly hasExtraFaults?: boolean;
  /** The faults that the user allows. Default: the fully asynchronous model. */
  readonly faults?: FaultModel;
}

/**
 * Whether a run may delay any event. A fault model allows that only for a protocol whose nodes may
 * lie, or may be paused at times that no timeline fixes.
 */
export function allowsUntimedRuns(test: Traits): boolean {
  if (test.assumesSynchrony === true) return false;
  if (test.faults === undefined) return true;
  if (test.runsPrograms === true) return false;
  const hasFixedTimes = test.hasTimeline === true || test.hasFinalReads === true;
  return test.mayLie === true || (test.faults.pause !== undefined && !hasFixedTimes);
}

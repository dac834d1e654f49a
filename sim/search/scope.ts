/** How far a search goes: what may go wrong in one run and how often, and how long a run lasts. */
import type { FaultModel, RequestFault, TimedFault } from '../faults/index.ts';

/** Budgets of one run. */
export interface Scope {
  /** Events in a run. */
  readonly horizon: number;
  readonly crashes: number;
  /** Messages lost one by one; a message that is never delivered costs nothing. */
  readonly drops: number;
  readonly duplicates: number;
  /** Cuts, one at a time: two sides, or all messages to or from one node. */
  readonly partitions: number;
  /** What byzantine nodes say that is not so; a world without any has none. */
  readonly lies: number;
  /** From this term, ballot or view on, only who leads has timers that fire. */
  readonly maxEpoch: number;
  /** Operations of clients; in a world without clients, requests put into a leader's hands. */
  readonly operations: number;
  /** What else than a `put` is put into a leader's hands; each counts as an operation. */
  readonly requests: readonly RequestFault['command'][];
  /** The only faults that any strategy may inject; left out: the fully asynchronous model. */
  readonly faults?: FaultModel;
  /** For `timelines`: the faults of a run of full length, where the scenario draws them itself. */
  readonly faultsOf?: (worldSeed: string) => TimedFault[];
  /** For `timelines` and `aimed`; left out: 10 seconds, and at most 100,000 events. */
  readonly timed?: { readonly durationUs: number; readonly maxEvents: number };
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

/** Events of a run for each node, and for all clients together. */
const HORIZON_EACH = 50;

/**
 * The default scope for so many nodes, with clients or without. The same story takes more messages
 * in a larger cluster: with 5 nodes, runs that show Figure 8 are 110 to 180 events long. What
 * clients ask for has to reach a leader first, and some of it only reads.
 */
export function scopeFor(nodes: number, hasClients: boolean): Scope {
  const horizon = HORIZON_EACH * (Math.min(nodes, 9) + Number(hasClients));
  return {
    ...defaultScope,
    horizon: Math.max(defaultScope.horizon, horizon),
    operations: defaultScope.operations * (hasClients ? 2 : 1),
  };
}

/** A world that nothing but its schedule troubles. */
export const faultless: Scope = Object.freeze({
  ...defaultScope,
  crashes: 0,
  drops: 0,
  duplicates: 0,
  partitions: 0,
  lies: 0,
});

/** Why a test fails: a rule was broken, or its options have a mistake. */
export class SimulationError extends Error {}

/** What it took to find a failure, and how long its shrunk run is. */
export interface FoundCost {
  readonly runs: number;
  /** Processor time up to the find, without loading and shrinking. */
  readonly cpuMs: number;
  readonly events: number;
  readonly faults: number;
}

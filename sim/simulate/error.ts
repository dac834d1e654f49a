/** Why a test fails: a rule was broken, or its options have a mistake. */
import { maskSecrets } from '../io/index.ts';

export class SimulationError extends Error {
  constructor(message: string, options?: ErrorOptions) {
    super(maskSecrets(message), options);
  }
}

/** What it took to find a failure, and how long its shrunk run is. */
export interface FoundCost {
  readonly runs: number;
  /** Processor time up to the find, without loading and shrinking. */
  readonly cpuMs: number;
  readonly events: number;
  readonly faults: number;
}

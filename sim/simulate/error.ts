/** The error that a test fails with: a rule was violated, or its options are invalid. */
import { maskSecrets } from '../io/index.ts';

export class SimulationError extends Error {
  constructor(message: string, options?: ErrorOptions) {
    super(maskSecrets(message), options);
  }
}

/** The cost of finding a failure, and the size of its shrunk run. */
export interface FoundCost {
  readonly runs: number;
  /** Processor time until the failure was found, without loading and shrinking. */
  readonly cpuMs: number;
  readonly events: number;
  readonly faults: number;
}

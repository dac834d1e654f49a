/** The error that a test fails with: a rule was violated, or its options are invalid. */
import { maskSecrets } from '../../support/io/index.ts';
import type { Verdict } from '../../pipeline/index.ts';

interface Details {
  readonly verdict?: Verdict;
  /** The mistakes in the options. */
  readonly problems?: readonly string[];
  readonly found?: FoundCost;
}

export class SimulationError extends Error {
  declare readonly problems?: readonly string[];

  constructor(message: string, details: Details = {}, options?: ErrorOptions) {
    super(maskSecrets(message), options);
    // Not enumerable: runners print the properties of an error.
    for (const [name, value] of Object.entries(details))
      Object.defineProperty(this, name, { value });
  }
}

/** The cost of finding a failure, and the size of its shrunk run. */
interface FoundCost {
  readonly runs: number;
  /** Processor time until the failure was found, without loading and shrinking. */
  readonly cpuMs: number;
  readonly events: number;
  readonly faults: number;
}

/** What a test allows a check of progress to do, and to demand. */
import type { ExtraFault, FaultModel } from '../faults/index.ts';

export interface ProgressScope {
  readonly crashes: number;
  /** Individually dropped messages. A message that is merely never delivered is free. */
  readonly drops: number;
  /** The scenario bounds the lost messages of running nodes, perhaps below `drops`. */
  readonly hasFewLosses?: boolean;
  /** The only faults that strategies may inject. Default: the fully asynchronous model. */
  readonly faults?: FaultModel;
  /** The kinds that the test asks for besides. */
  readonly extraFaults?: readonly ExtraFault[];
  /** Whether a fault-free phase also checks `liveness/core-makes-progress`. Default: true. */
  readonly checksProgress?: boolean;
  /**
   * Some checks of progress go on with further requests. With `all`, they also make the demands
   * that only Schism's own protocols promise to meet. Default: no further requests.
   */
  readonly furtherDemands?: 'requests' | 'all';
  /** No code or rule of a user runs, so the run may have any condition that ours tolerates. */
  readonly isBuiltIn?: boolean;
  /** Some checks compare idle members with their leader, although the test has not asked. */
  readonly warnsOfIdleLag?: boolean;
}

/** Whether only a built-in protocol that promises progress runs, with its own checks. */
export function hasOnlyOurCode({ furtherDemands }: ProgressScope): boolean {
  return furtherDemands === 'all';
}

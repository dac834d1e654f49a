/** What a test allows a check of progress to do, and to demand. */
import type { ExtraFault, FaultModel, Tolerance } from '../faults/index.ts';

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
  /** Some checks of progress go on with further requests. */
  readonly asksFurther?: boolean;
  /** The conditions that a run may have besides the usual ones. */
  readonly tolerates?: readonly Tolerance[];
  /** Some checks compare idle members with their leader, although the test has not asked. */
  readonly warnsOfIdleLag?: boolean;
}

export function tolerates(scope: ProgressScope, condition: Tolerance): boolean {
  return scope.tolerates?.includes(condition) === true;
}

/** The result of performing a fault. */
import type { FaultAction } from '../engine/index.ts';
import type { Fault } from './fault.ts';

export interface Performed {
  /** What was done, with placeholders resolved and random shapes filled in. */
  readonly done: FaultAction;
  /** The fault that ends it; null when it changed nothing or ends by itself. */
  readonly undo: Fault | null;
}

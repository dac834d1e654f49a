/** What performing a fault gives back. */
import type { FaultAction } from '../engine/index.ts';
import type { Fault } from './fault.ts';

export interface Performed {
  /** What exactly was done: placeholders replaced by names, drawn shapes by what was drawn. */
  readonly done: FaultAction;
  /** The fault that ends it; null when it changed nothing or ends by itself. */
  readonly undo: Fault | null;
}

/** Saga invariants: all steps or none, each once, and compensation in reverse order. */
import type { Invariant } from '../../../../sim/engine/index.ts';
import { allOrNothing } from './all-or-nothing.ts';
import { nothingLeftBehind, takenBackInReverse } from './ledger.ts';
import { stepsOnce } from './steps-once.ts';
import { valuesRestored } from './values-restored.ts';

/** In checking order. The first violation ends the run. */
export const sagaInvariants: readonly Invariant[] = [
  nothingLeftBehind,
  takenBackInReverse,
  stepsOnce,
  allOrNothing,
  valuesRestored,
];

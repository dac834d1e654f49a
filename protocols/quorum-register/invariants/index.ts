/** The replicated register's invariants. Client-visible checks are in `invariants/history`. */
import type { Invariant } from '../../../sim/engine/index.ts';
import { acknowledgedIsStored } from './acknowledged-is-stored.ts';
import { countedIsStored } from './counted-is-stored.ts';
import { oneValueATimestamp } from './one-value-a-timestamp.ts';
import { timestampsGrow } from './timestamps-grow.ts';

/** In checking order. The first violation ends the run. */
export const registerInvariants: readonly Invariant[] = [
  acknowledgedIsStored,
  timestampsGrow,
  oneValueATimestamp,
  countedIsStored,
];

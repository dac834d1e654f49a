/** Every key has exactly one owner and is never lost, and a served range never reverts. */
import type { Invariant } from '../../../../sim/engine/index.ts';
import { asksOnce } from './asks-once.ts';
import { nothingLost } from './nothing-lost.ts';
import { frozenWhileChanged, oneOwner } from './one-owner.ts';
import { scanIsWhole } from './scan-is-whole.ts';
import { servedRangesStay } from './served-ranges-stay.ts';
import { sessionsMove } from './sessions-move.ts';

/** These read only the ranges of owners, so they also apply to groups. */
export const ownerInvariants: readonly Invariant[] = [
  oneOwner,
  nothingLost,
  servedRangesStay,
  frozenWhileChanged,
];

/** In checking order. The first violation ends the run. */
export const rangeInvariants: readonly Invariant[] = [
  ...ownerInvariants,
  { ...sessionsMove, isEarlyWarning: true },
  asksOnce,
  scanIsWhole,
];

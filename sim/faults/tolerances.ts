/**
 * Conditions that a right protocol need not survive. A search adds each only to the runs of a
 * protocol or class that declares it. docs/own-protocol.md explains them.
 */
export const TOLERANCES = [
  'early-timers',
  'extra-requests',
  'wrong-clocks',
  'any-quorum',
  'total-outages',
] as const;

export type Tolerance = (typeof TOLERANCES)[number];

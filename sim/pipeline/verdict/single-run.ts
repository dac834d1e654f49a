/** The runs of a search differ in length and in faults, so what one lacks, the next may have. */
import type { Reason } from '../../load/run/index.ts';

/** The reasons whose remedy is a longer duration, although another run may not need that. */
const VARY_BY_RUN: ReadonlySet<Reason['code']> = new Set([
  'check-no-answer',
  'check-no-request-after-fault',
  'eventually-had-no-time',
  'fault-condition-unmet',
  'fault-too-late',
  'finally-never-ran',
  'no-operation-confirmed',
  'no-random-fault',
  'operation-pending',
  'raft-liveness-untested',
  'raft-no-leader',
  'replicas-not-compared',
  'still-stopping',
]);

/** The reason as a search of one run gives it. */
export function ofSingleRun(reason: Reason): Reason {
  const { code, data, message } = reason;
  if (!VARY_BY_RUN.has(code)) return reason;
  return { code, data, message: `${message}; but first allow more runs: the search made only one` };
}

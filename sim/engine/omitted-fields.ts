/** Which observations have a default in place of a field that a check needs. */
import type { Observation } from './protocol.ts';

/** Kept beside the observations, because users' invariants and traces see their fields. */
const withoutDecisions = new WeakSet<Observation>();

/** Whether a node with a log or a quorum has left out the optional fields that show a decision. */
export function omitsDecisions(observation: Observation): boolean {
  return withoutDecisions.has(observation);
}

export function noteOmittedDecisions(observation: Observation): void {
  withoutDecisions.add(observation);
}

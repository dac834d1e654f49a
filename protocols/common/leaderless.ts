/** The observation for protocols that have no leader and no log. */
import type { Observation } from '../../sim/engine/index.ts';

/** Returns the same observation for every node at all times, with the given role name. */
export function leaderless(role: string): () => Observation {
  const observation: Observation = Object.freeze({
    role,
    epoch: 0,
    leads: false,
    leader: null,
    decided: 0,
    applied: 0,
    log: null,
  });
  return () => observation;
}

/** What a protocol shows of its nodes in which nobody leads, and no log has positions to decide. */
import type { Observation } from '../../sim/engine/index.ts';

/** The same for every node at any time; `role` is the protocol's own word. */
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

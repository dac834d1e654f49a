/** Raft's invariants, in the form that a catalogue entry needs. */
import type { Invariant, WorldView } from '../../sim/engine/index.ts';
import { observedLiveness } from './liveness.ts';
import { observedProperties, type RaftSource } from './observed.ts';

interface Listed {
  readonly invariants: readonly Invariant[];
  readonly unpromised: readonly Invariant[];
}

/** The `observe` of the protocol: every node is a server. */
export const everyNode: RaftSource = {
  isCurrent: true,
  read({ nodes, protocol }: WorldView, node: number) {
    const state = nodes[node]?.state ?? null;
    return state === null ? null : protocol.observe(state);
  },
};

/**
 * The five safety properties and their early warnings are checked by default if the code is known
 * to be a Raft, and otherwise if a scenario names them. The bound of liveness rests on assumptions
 * about timeouts and members, so the caller decides about it.
 */
export function anyRaft(isDefault: boolean, source = everyNode): Listed {
  const safety = observedProperties(source);
  const liveness = observedLiveness(source);
  return isDefault
    ? { invariants: safety, unpromised: [liveness] }
    : { invariants: [], unpromised: [...safety, liveness] };
}

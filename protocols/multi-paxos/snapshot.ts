/** Snapshots and truncation: Paxos Made Live §5.5. Each node snapshots its own applied state. */
import { deepFreeze } from '../../sim/engine/index.ts';
import type { MultiPaxosEffects, Snapshot } from './messages.ts';
import type { MultiPaxosState } from './state.ts';

/** The snapshot's slots are decided, so the acceptor discards them in the same write. */
export function takeSnapshotIfDue(state: MultiPaxosState, effects: MultiPaxosEffects): void {
  const { snapshotThreshold, trailingSlots } = state.options;
  const { applied, chosen, accepted } = state;
  const since = applied - (state.snapshot?.slot ?? 0);
  if (snapshotThreshold === 0 || since < snapshotThreshold) return;
  state.snapshot = deepFreeze<Snapshot>({
    slot: applied,
    origin: chosen.get(applied)?.value.origin ?? 0,
    machine: state.machine.snapshot(),
    configurations: state.configurations,
  });
  const base = applied - trailingSlots;
  const origin = chosen.get(base)?.value.origin ?? 0;
  chosen.truncate(base, origin);
  accepted.truncate(base, origin);
  effects.persist({ barrier: false });
}

/** A node's record of its peers' copies is true of their disks. */
import { syncedBy, warning } from '../../../../invariants/index.ts';
import type { Finding, Invariant, Monitor, WorldView } from '../../../../sim/engine/index.ts';
import type { StoreState } from '../state.ts';
import { stateOf } from './nodes.ts';

export const confirmationsCurrent: Invariant = {
  id: 'consistent-hashing/confirmations-current',
  title: 'a node relies on no copy that was given up in a ring that it knows',
  source: 'DeCandia et al. 2007, §4.9; scylladb/scylladb#6005',
  isEarlyWarning: true,
  create: () => new ConfirmationsCurrent(),
};

/** O(keys × nodes), so it looks only when a run stops. */
class ConfirmationsCurrent implements Monitor {
  isVacuous = true;

  afterEvent(): null {
    return null;
  }

  atStop(world: WorldView): Finding | null {
    for (const { index } of world.nodes) {
      const state = stateOf(world, index);
      if (state === null) continue;
      this.isVacuous &&= Object.keys(state.taken).length === 0;
      const finding = warning(world, index, staleConfirmation(state, world));
      if (finding !== null) return finding;
    }
    return null;
  }

  fork(): ConfirmationsCurrent {
    return Object.assign(new ConfirmationsCurrent(), this);
  }
}

function staleConfirmation({ taken, ring }: StoreState, world: WorldView): string | null {
  for (const [key, { by }] of Object.entries(taken)) {
    for (const holder of by) {
      const disk = syncedBy<StoreState>(world, holder);
      if (disk === null || disk.items?.get(key) !== undefined) continue;
      const knowsMore = world.nodeIds.some((id) => (disk.ring?.[id] ?? 0) > (ring[id] ?? 0));
      if (!knowsMore) return `relies on a copy of ${key} that ${holder} does not have`;
    }
  }
  return null;
}

/** The states of all nodes at any event: from the nearest snapshot, then patches, remembered. */
import { stateAfter, type ClusterState } from '../../trace/index.ts';
import type { Store } from './store.ts';

/** States that are remembered: walking back then costs nothing. */
const KEPT = 600;
/** So many events are gone through from a state that is remembered, before a snapshot is read. */
const REACH = 100;

export class States {
  private readonly store: Store;
  private readonly known = new Map<number, ClusterState>();

  constructor(store: Store) {
    this.store = store;
  }

  /** The states after event `index`; before the first one held: those of the first snapshot. */
  at(index: number): ClusterState {
    const { store, known } = this;
    let from = index;
    while (from > index - REACH && from >= store.first - 1 && !known.has(from)) from--;
    let state = known.get(from);
    if (state === undefined) {
      const snapshot = store.snapshotAt(index);
      from = Math.min(index, Math.max(snapshot.index, store.first - 1));
      state = snapshot.nodes;
    }
    if (known.size > KEPT) known.clear();
    known.set(from, state);
    for (let i = from + 1; i <= index; i++) {
      state = stateAfter(state, store.event(i)) ?? state;
      known.set(i, state);
    }
    return state;
  }
}

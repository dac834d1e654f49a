/** The states of all nodes at any event, computed from the nearest snapshot and cached. */
import { stateAfter, type ClusterState } from '../../../trace/index.ts';
import type { Store } from './store.ts';

/** How many states are cached, so that stepping back is free. */
const KEPT = 600;
/** A cached state is used if it is at most this many events back; otherwise a snapshot is read. */
const REACH = 100;

export class States {
  private readonly store: Store;
  private readonly known = new Map<number, ClusterState>();

  constructor(store: Store) {
    this.store = store;
  }

  /** The states after event `index`. Before the first stored event, those of the first snapshot. */
  at(index: number): ClusterState {
    const { store, known } = this;
    let from = index;
    while (from > index - REACH && from >= store.first - 1 && !known.has(from)) from--;
    let state = known.get(from);
    if (state === undefined) {
      const snapshot = store.snapshotAt(index);
      const last = Math.min(index, Math.max(snapshot.index, store.first - 1));
      from = Math.max(last, index - REACH);
      state = store.advance(snapshot.nodes, last + 1, from + 1);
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

/** The states of all nodes at any event of a trace: the nearest snapshot, then patches. */
import { Immer } from 'immer';
import { assert } from '../engine/index.ts';
import type { Snapshot, Trace, TracedNode, TraceEvent } from './format.ts';
import { applyChanges } from './patch.ts';

// Not frozen: the results share parts with the caller's trace.
const immer = new Immer({ autoFreeze: false });

/** All nodes in order; what an event does not change is shared with the states before it. */
export type ClusterState = readonly TracedNode[];

/** The states after event `index`; -1: before the first. Throws when there is no such event. */
export function stateAt({ snapshots, events }: Trace, index: number): ClusterState {
  assert(index >= -1 && index < events.length, 'the event is in the trace');
  let low = 0;
  let high = snapshots.length - 1;
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if ((snapshots[middle] as Snapshot).index <= index) low = middle;
    else high = middle - 1;
  }
  const snapshot = snapshots[low] as Snapshot;
  return immer.produce(snapshot.nodes, (draft) => {
    const fits = events
      .slice(snapshot.index + 1, index + 1)
      .every((event) => applyChanges(draft, event));
    assert(fits, 'the reader of a trace lets no patch pass that does not fit');
  });
}

/** The states after an event, given those before it; null when a patch does not fit. */
export function stateAfter(state: ClusterState, event: TraceEvent): ClusterState | null {
  if (event.changes === undefined) return state;
  // The viewer asks this of every event: drafts would take six times as long as plain copies.
  const next = [...state];
  return applyChanges(next, event, new Set()) ? next : null;
}

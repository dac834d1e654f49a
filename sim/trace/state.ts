/** The states of all nodes at any event of a trace: the nearest snapshot, then patches. */
import { Immer } from 'immer';
import { assert } from '../engine/index.ts';
import type { Snapshot, Trace, TracedNode, TraceEvent } from './format.ts';
import { applyChanges } from './patch.ts';

// Not frozen: the results share parts with the caller's trace.
const immer = new Immer({ autoFreeze: false });

/** All nodes in order; what an event does not change is shared with the states before it. */
export type ClusterState = readonly TracedNode[];

/**
 * The states after event `index`; -1: before the first. Throws when there is no such event, or when
 * the trace has no states.
 */
export function stateAt({ header, snapshots, events }: Trace, index: number): ClusterState {
  assert(index >= -1 && index < events.length, 'the event is in the trace');
  if (header.states === false && index >= 0) {
    throw new RangeError('this trace has no states; to record them, run its seed with -v');
  }
  let low = 0;
  let high = snapshots.length - 1;
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if ((snapshots[middle] as Snapshot).index <= index) low = middle;
    else high = middle - 1;
  }
  const snapshot = snapshots[low] as Snapshot;
  return immer.produce(snapshot.nodes, (draft) => {
    for (let i = snapshot.index + 1; i <= index; i++) {
      const fits = applyChanges(draft, events[i] as TraceEvent);
      assert(fits, 'the reader of a trace lets no patch pass that does not fit');
    }
  });
}

/** The states after an event, given those before it; null when a patch does not fit. */
export function stateAfter(state: ClusterState, event: TraceEvent): ClusterState | null {
  return event.changes === undefined ? state : stateAfterAll(state, [event]);
}

/** As `stateAfter`. Each object is copied once, however many of the events change it. */
export function stateAfterAll(
  state: ClusterState,
  events: Iterable<TraceEvent>,
): ClusterState | null {
  // The viewer asks this of every event: drafts would take six times as long as plain copies.
  const next = [...state];
  const copies = new Set<object>();
  for (const event of events) if (!applyChanges(next, event, copies)) return null;
  return next;
}

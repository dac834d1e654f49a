/**
 * The trace of a single run names its drawn faults only by its seed. Up to 0.5.0, a seed gave them
 * without their cluster forms.
 */
import { isDeepStrictEqual } from 'node:util';
import type { FaultAction } from '../../engine/index.ts';
import type { TimedFault } from '../../faults/index.ts';
import type { Subject } from '../../load/run/index.ts';
import { drawnTimeline } from '../../scenario/index.ts';
import type { Trace } from '../../trace/index.ts';
import { withoutDrawnFaults } from '../find/fault-model.ts';
import { withTimeline } from '../save/as-scenario.ts';

const WITH_CLUSTER_FORMS = new Set(['partition', 'one-way', 'crash', 'kill', 'pause']);

/** The subject, with the earlier faults as its timeline if those are the ones in the trace. */
export function withRecordedDraws(subject: Subject, { header, events }: Trace): Subject {
  const current = drawnTimeline(subject, header.seed);
  const earlier = drawnTimeline(subject, header.seed, { hasClusterForms: false });
  if (isDeepStrictEqual(current, earlier)) return subject;
  const recorded: FaultAction[] = [];
  for (const { kind, payload } of events) {
    const fault = payload as FaultAction;
    if (kind === 'fault' && WITH_CLUSTER_FORMS.has(fault.kind) && 'forUs' in fault)
      recorded.push(fault);
  }
  if (beginsWith(current, recorded) || !beginsWith(earlier, recorded)) return subject;
  const timeline = { faults: earlier, durationUs: subject.scenario.duration };
  return withTimeline(withoutDrawnFaults(subject), header.seed, timeline) ?? subject;
}

/** A run may end before its last faults, but not between those of one moment. */
function beginsWith(timeline: readonly TimedFault[], recorded: readonly FaultAction[]): boolean {
  const entries = timeline.filter(({ fault }) => WITH_CLUSTER_FORMS.has(fault.kind));
  const lastUs = entries[recorded.length - 1]?.atUs ?? -1;
  const due = entries.filter(({ atUs }) => atUs <= lastUs);
  const actions = due.map(({ fault, forUs }) => ({ ...fault, forUs }));
  return isDeepStrictEqual(actions, recorded);
}

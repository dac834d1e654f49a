/** The trace of a single run names its drawn faults only by its seed, which once gave others. */
import { isMapping, type FaultAction } from '../engine/index.ts';
import type { TimedFault } from '../faults/index.ts';
import { drawnTimeline, removing, setting, writeEntry } from '../scenario/index.ts';
import type { EarlierRow, Written } from './row.ts';
import { isUpTo, LAST_WITHOUT_CLUSTER_FORMS } from './stored-run.ts';

const WITH_CLUSTER_FORMS = new Set(['partition', 'one-way', 'crash', 'kill', 'pause']);

export const faultsWithoutClusterForms: EarlierRow = {
  name: 'faults are drawn without their cluster forms',
  isIn({ trace, release, seed }, written) {
    if (trace === null || !isUpTo(release, LAST_WITHOUT_CLUSTER_FORMS)) return false;
    const recorded = trace.faults.filter(({ kind }) => WITH_CLUSTER_FORMS.has(kind));
    const isCurrent = beginsWith(drawnTimeline(written, seed), recorded);
    return !isCurrent && beginsWith(earlierTimeline(written, seed), recorded);
  },
  edits({ seed }, written) {
    const timeline = earlierTimeline(written, seed);
    return [
      ...removing('lesson', 'shows'),
      ...setting({
        allowed_faults: written.scenario.allowed_faults ?? [],
        seed: /^\d{1,15}$/.test(seed) ? Number(seed) : seed,
        faults: timeline.map(({ fault, atUs, forUs }) => writeEntry(fault, atUs, forUs)),
      }),
    ];
  },
};

function earlierTimeline(written: Written, seed: string): TimedFault[] {
  return drawnTimeline(written, seed, { hasClusterForms: false });
}

/** A run may end before its last faults, but not between those of one moment. */
function beginsWith(timeline: readonly TimedFault[], recorded: readonly FaultAction[]): boolean {
  const entries = timeline.filter(({ fault }) => WITH_CLUSTER_FORMS.has(fault.kind));
  const lastUs = entries[recorded.length - 1]?.atUs ?? -1;
  const due = entries.filter(({ atUs }) => atUs <= lastUs);
  const actions = due.map(({ fault, forUs }) => ({ ...fault, forUs }));
  return sortedText(actions) === sortedText(recorded);
}

/** Equal for equal data, whatever the order of its fields. */
function sortedText(data: unknown): string {
  return JSON.stringify(data, (_, value: unknown) =>
    isMapping(value)
      ? Object.fromEntries(Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1)))
      : value,
  );
}

/** A scenario that states what its seed shows may have been written for earlier lies. */
import { IGNORING_HEADERS, IGNORING_LABELS } from '../../earlier/index.ts';
import { showsReasons, tallyRun, wantsViolation } from '../../evidence/index.ts';
import type { Subject } from '../../load/run/index.ts';
import { classKind, expectationOf, nodeKindOf } from '../../scenario/index.ts';
import { runInSlices, type ScenarioRun } from '../../trace/index.ts';
import { withEdits } from '../as-recorded.ts';
import { drive } from '../interruptible.ts';

const SLICE_EVENTS = 1024;

/** Newest first. Each key implies those before it. */
const EARLIER_LIES = [
  { key: 'lies_ignore_headers', edits: IGNORING_HEADERS, cause: 'lies-without-headers' },
  { key: 'lies_ignore_labels', edits: IGNORING_LABELS, cause: 'lies-without-labels' },
] as const;

export interface WithEarlierLies {
  readonly subject: Subject;
  readonly cause: (typeof EARLIER_LIES)[number]['cause'];
}

/** The subject with such lies, if `run` misses the scenario's point and they do not. */
export async function withEarlierLies(
  written: Subject,
  seed: string,
  run: ScenarioRun,
  interrupted: () => boolean,
): Promise<WithEarlierLies | null> {
  if (run.world.adversary?.learnsLabels !== true || !missesPoint(written, run)) return null;
  if (nodeKindOf(written) !== classKind) return null;
  for (const { key, edits, cause } of EARLIER_LIES) {
    const stated = written.scenario.network_assumptions[key];
    if (stated === false) return null;
    if (stated === true) continue;
    const subject = withEdits(written, edits);
    const other = await drive(runInSlices(subject.prepare(seed), { interrupted }, SLICE_EVENTS));
    if (!missesPoint(subject, other)) return { subject, cause };
  }
  return null;
}

/** A violation is never given up for another run. */
function missesPoint(subject: Subject, { violation, world }: ScenarioRun): boolean {
  const { scenario } = subject;
  if (violation !== null) return false;
  if (wantsViolation(expectationOf(scenario))) return true;
  return (
    scenario.shows !== undefined && showsReasons(scenario, tallyRun(subject, world)).length > 0
  );
}

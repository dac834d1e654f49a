/** A scenario that states what its seed shows may have been written for the lies of 0.11.0. */
import { IGNORING_LABELS } from '../../earlier/index.ts';
import { showsReasons, tallyRun, wantsViolation } from '../../evidence/index.ts';
import type { Subject } from '../../load/run/index.ts';
import { classKind, expectationOf, nodeKindOf } from '../../scenario/index.ts';
import { runInSlices, type ScenarioRun } from '../../trace/index.ts';
import { withEdits } from '../as-recorded.ts';
import { drive } from '../interruptible.ts';

const SLICE_EVENTS = 1024;

/** The subject with those lies, if `run` misses the scenario's point and they do not. */
export async function withEarlierLies(
  written: Subject,
  seed: string,
  run: ScenarioRun,
  interrupted: () => boolean,
): Promise<Subject | null> {
  if (run.world.adversary?.learnsLabels !== true || !missesPoint(written, run)) return null;
  if (written.scenario.network_assumptions.lies_ignore_labels === false) return null;
  if (nodeKindOf(written) !== classKind) return null;
  const earlier = withEdits(written, IGNORING_LABELS);
  const other = await drive(runInSlices(earlier.prepare(seed), { interrupted }, SLICE_EVENTS));
  return missesPoint(earlier, other) ? null : earlier;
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

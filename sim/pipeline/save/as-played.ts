/** Records a failure as it was played, for the runs that no scenario reproduces. */
import {
  recordingOf,
  startupOf,
  variantEdits,
  type Failure,
  type Recording,
} from '../../play/index.ts';
import { tryChanged } from '../../load/run/index.ts';
import { replayPrepared } from '../../trace/index.ts';
import type { ShrunkFailure } from '../../shrink/index.ts';
import { withTimeline } from './as-scenario.ts';

/** Null if the steps do not lead to the violation, or if their trace does not replay. */
export function recordAsPlayed(run: ShrunkFailure): Recording | null {
  const played = inItsWorld(run);
  if (played === null) return null;
  const { subject, seed, violation } = played;
  const kept = recordingOf(played);
  if (kept === null || kept.trace.footer?.violation?.invariant !== violation.invariant) return null;
  return replayPrepared(kept.trace, subject.prepare(seed)).divergence === null ? kept : null;
}

/** The failure in a scenario that has the settings of its world, but need not have its faults. */
function inItsWorld({ failure, shrunk }: ShrunkFailure): Failure | null {
  const { timeline, variant: _, ...bySteps } = failure;
  const { subject, seed } = failure;
  if (timeline !== undefined) {
    // The steps have the timeline's faults, so the scenario needs only its duration.
    const lasting = withTimeline(subject, seed, { ...timeline, faults: [] });
    return { ...bySteps, subject: lasting ?? subject };
  }
  const { variant, violation, steps } = shrunk ?? failure;
  if (variant === undefined) return failure;
  const bare = tryChanged(subject, variantEdits(subject, variant, violation, [], seed));
  if (bare === null) return null;
  // The shrinker begins when the programs are ready.
  const startup = shrunk === null ? [] : startupOf(bare, seed);
  return { ...bySteps, subject: bare, violation, steps: [...startup, ...steps] };
}

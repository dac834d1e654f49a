/** Records a failure as it was played, for the runs that no scenario reproduces. */
import { endSearchFaults, timed, UnderSearch, World } from '../../engine/index.ts';
import { tryChanged } from '../../load/run/index.ts';
import { packageVersion } from '../../support/package/index.ts';
import { followAsPlayed, joinParts, readTrace, Recorder } from '../../trace/index.ts';
import { replayPrepared } from '../../trace/index.ts';
import { needsTime, passTime, startupOf, variantEdits, type Failure } from '../../play/index.ts';
import type { ShrunkFailure } from '../../shrink/index.ts';
import { withTimeline, type Recording } from './as-scenario.ts';

/** Null if the steps do not lead to the violation, or if their trace does not replay. */
export function recordAsPlayed(run: ShrunkFailure): Recording | null {
  const played = inItsWorld(run);
  if (played === null) return null;
  const { subject, seed, violation } = played;
  const bytes = play(played);
  const { trace } = readTrace(bytes);
  if (trace === null || trace.footer?.violation?.invariant !== violation.invariant) return null;
  const { divergence } = replayPrepared(trace, subject.prepare(seed));
  return divergence === null ? { text: subject.text, hasSchedule: false, bytes, trace } : null;
}

/** The failure in a scenario that has the settings of its world, but need not have its faults. */
function inItsWorld({ failure, shrunk }: ShrunkFailure): Failure | null {
  const { subject, seed, timeline } = failure;
  if (timeline !== undefined) {
    // The steps have the timeline's faults, so the scenario needs only its duration.
    const lasting = withTimeline(subject, seed, { ...timeline, faults: [] });
    return { ...failure, subject: lasting ?? subject };
  }
  const { variant, violation, steps } = shrunk ?? failure;
  if (variant === undefined) return failure;
  const bare = tryChanged(subject, variantEdits(subject, variant, violation, [], seed));
  if (bare === null) return null;
  // The shrinker begins when the programs are ready.
  const startup = shrunk === null ? [] : startupOf(bare, seed);
  return { ...failure, subject: bare, violation, steps: [...startup, ...steps] };
}

function play(failure: Failure): Uint8Array {
  const { subject, seed, steps, violation, faultFree } = failure;
  const { file, text, scenario } = subject;
  const about = { engine: packageVersion(), file, text, mutants: scenario.mutants };
  const parts: Uint8Array[] = [];
  const recorder = new Recorder(about, { ...timed, name: 'shrunk' }, (part) => parts.push(part));
  const world = new World(subject.prepare(seed).world, recorder.strategy, recorder);
  world.director = new UnderSearch(world.director);
  recorder.begin(world);
  followAsPlayed(world, steps);
  if (world.violation === null && faultFree) passTime(world, faultFree, violation.invariant);
  if (world.violation === null) {
    // The faults may have ended, and a deadline may have passed, after the last event.
    if (faultFree === undefined && needsTime(failure)) endSearchFaults(world);
    world.now = Math.max(world.now, violation.at);
    world.finish(true);
  }
  recorder.finish(world.violation === null ? 'time' : 'violation');
  return joinParts(parts);
}

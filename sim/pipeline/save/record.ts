/** The trace of a violating run, and its scenario if one reproduces the run. */
import { aside, type World } from '../../engine/index.ts';
import { subjectOf, type Subject } from '../../load/run/index.ts';
import { followPrepared } from '../../trace/index.ts';
import type { ShrunkFailure } from '../../shrink/index.ts';
import { recordAsPlayed } from './as-played.ts';
import { recordAsScenario } from './as-scenario.ts';
import type { Recording } from '../../play/index.ts';

/** Null only by a bug of Schism, or if the user's code is not deterministic. */
export function recordFailure(run: ShrunkFailure): Recording | null {
  const kept = aside(() => recordAsScenario(run)) ?? aside(() => recordAsPlayed(run));
  // A shrink that has stopped early may leave steps that no longer lead to the violation.
  return kept ?? (run.shrunk && recordFailure({ ...run, shrunk: null }));
}

/** Replays a recorded run and returns its final world. */
export function replayRecorded({ text, trace }: Recording, { file, catalogue }: Subject): World {
  return followPrepared(trace, subjectOf(text, file, catalogue).prepare(trace.header.seed)).world;
}

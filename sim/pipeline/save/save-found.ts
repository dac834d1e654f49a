/** Saves a failure before it is shrunk, so that it stays if the process is killed. */
import { aside } from '../../engine/index.ts';
import { replayStory } from '../../report/index.ts';
import type { StoryData } from '../../report/story/index.ts';
import { recordSteps } from '../../search/shrink/index.ts';
import { maskedValue, UsageError } from '../../support/io/index.ts';
import { packageVersion } from '../../support/package/index.ts';
import { readTrace, withStory } from '../../trace/index.ts';
import type { Failure } from '../failure.ts';
import type { ShrunkFailure } from '../shrink/minimize.ts';
import { recordFailure, type Recording } from './record.ts';
import type { Place } from './place.ts';
import { saveTrace } from './trace-files.ts';

export interface FoundTrace {
  readonly path: string;
  readonly place: Place;
  readonly bytes: Uint8Array;
}

/** Writes the trace, which `save` later replaces. Null if that fails. */
export function saveFound(failure: Failure, place: Place): FoundTrace | null {
  const bytes = traceOf(failure);
  return bytes === undefined ? null : tryToSave(bytes, place);
}

function tryToSave(bytes: Uint8Array, place: Place): FoundTrace | null {
  try {
    return saveTrace(bytes, place, {}, (path) => ({ path, place, bytes }));
  } catch (error) {
    // If the file cannot be written later either, `save` reports that.
    if (error instanceof UsageError) return null;
    throw error;
  }
}

/** Repeats the run for its story, and adds that to the file for `explain`. Null if that fails. */
export function addStory(failure: Failure, { place, bytes }: FoundTrace): StoryData | null {
  const story = aside(() => replayStory(bytes, failure.subject.catalogue));
  if (story !== null) tryToSave(withStory(bytes, maskedValue(story)), place);
  return story;
}

/** Records a run, shrunk or not. Its scenario repeats it, if a scenario can. */
export function recordFound(run: ShrunkFailure): Recording | null {
  const { failure } = run;
  const scheduled = recordFailure(run);
  const bytes = scheduled === null ? traceOfSteps(failure) : undefined;
  const trace = bytes && readTrace(bytes).trace;
  return trace ? { text: failure.subject.text, hasSchedule: false, bytes, trace } : scheduled;
}

function traceOf(failure: Failure): Uint8Array | undefined {
  // The steps take one run, and writing them as a schedule takes several.
  return traceOfSteps(failure) ?? recordFailure({ failure, shrunk: null })?.bytes;
}

function traceOfSteps(failure: Failure): Uint8Array | undefined {
  const { subject, seed, steps, timeline, violation } = failure;
  if (timeline !== undefined) return undefined;
  const { file, text, scenario } = subject;
  const about = { engine: packageVersion(), file, text, mutants: scenario.mutants };
  const recorded = aside(() => recordSteps(subject.prepare(seed).world, steps, about));
  return recorded?.world.violation?.invariant === violation.invariant ? recorded.bytes : undefined;
}

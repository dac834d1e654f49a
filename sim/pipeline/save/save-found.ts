/** Saves a failure before it is shrunk, so that it stays if the process is killed. */
import { replayStory } from '../../report/index.ts';
import type { StoryData } from '../../report/story/index.ts';
import { recordSteps } from '../../search/shrink/index.ts';
import { maskedValue, writeWhole } from '../../support/io/index.ts';
import { packageVersion } from '../../support/package/index.ts';
import { readTrace, withStory } from '../../trace/index.ts';
import type { Failure } from '../failure.ts';
import { recordFailure, type Recording } from './record.ts';
import { stemOf, type Place } from './place.ts';

export interface FoundTrace {
  readonly path: string;
  readonly bytes: Uint8Array;
}

/** Writes the trace, which `save` later replaces. Null if that fails. */
export function saveFound(failure: Failure, place: Place): FoundTrace | null {
  const path = `${stemOf(place)}.msgpack`;
  try {
    const bytes = traceOf(failure);
    if (bytes === undefined) return null;
    writeWhole(path, bytes);
    return { path, bytes };
  } catch {
    // If the problem lasts, `save` reports it.
    return null;
  }
}

/** Repeats the run for its story, and adds that to the file for `explain`. Null if that fails. */
export function addStory(failure: Failure, { path, bytes }: FoundTrace): StoryData | null {
  try {
    const story = replayStory(bytes, failure.subject.catalogue);
    if (story !== null) writeWhole(path, withStory(bytes, maskedValue(story)));
    return story;
  } catch {
    // If the problem lasts, `save` reports it.
    return null;
  }
}

/** Records a run that is not shrunk. Its scenario repeats it, if a scenario can. */
export function recordFound(failure: Failure): Recording | null {
  const scheduled = recordFailure({ failure, shrunk: null });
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
  const { bytes, world } = recordSteps(subject.prepare(seed).world, steps, about);
  return world.violation?.invariant === violation.invariant ? bytes : undefined;
}

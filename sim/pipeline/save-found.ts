/** Saves a failure before it is shrunk, so that it stays if the process is killed. */
import { replayStory } from '../report/index.ts';
import type { StoryData } from '../report/story/index.ts';
import { recordSteps } from '../search/shrink/index.ts';
import { maskedValue, writeWhole } from '../support/io/index.ts';
import { packageVersion } from '../support/package/index.ts';
import { withStory } from '../trace/index.ts';
import type { Failure } from './failure.ts';
import { recordFailure } from './record.ts';
import { stemOf, type Place } from './save.ts';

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

function traceOf(failure: Failure): Uint8Array | undefined {
  const { subject, seed, steps, timeline, violation } = failure;
  if (timeline === undefined) {
    // This takes one run, and writing the steps as a schedule takes several.
    const { file, text, scenario } = subject;
    const about = { engine: packageVersion(), file, text, mutants: scenario.mutants };
    const { bytes, world } = recordSteps(subject.prepare(seed).world, steps, about);
    if (world.violation?.invariant === violation.invariant) return bytes;
  }
  return recordFailure({ failure, shrunk: null })?.bytes;
}

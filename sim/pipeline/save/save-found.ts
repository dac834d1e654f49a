/** Saves a failure before it is shrunk, so that it stays if the process is killed. */
import { rmSync } from 'node:fs';
import { aside } from '../../engine/index.ts';
import { replayStory } from '../../report/index.ts';
import type { StoryData } from '../../report/story/index.ts';
import { maskedValue, ownFormatOf, UsageError } from '../../support/io/index.ts';
import { readEnds, withStory, type TraceEnds } from '../../trace/index.ts';
import type { Failure } from '../../play/index.ts';
import { recordAsPlayed } from './as-played.ts';
import { recordFailure } from './record.ts';
import { isOwn, stemOf, unfinished, type Place } from './place.ts';
import { savedTrace } from './edits.ts';
import { addToTrace, saveTrace } from './trace-files.ts';

export interface FoundTrace {
  readonly path: string;
  readonly place: Place;
  readonly bytes: Uint8Array;
}

/** Writes the provisional trace. `place` comes from `unfinished`. Null if that fails. */
export function saveFound(failure: Failure, place: Place): FoundTrace | null {
  const run = { failure, shrunk: null };
  // To play the steps takes fewer runs than to write them as a schedule.
  const played = failure.timeline === undefined ? aside(() => recordAsPlayed(run)) : null;
  const kept = played ?? recordFailure(run);
  return kept && tryToSave(kept.bytes, place);
}

/** Call it once the finished failure is saved. That may have replaced the file already. */
export function removeFound({ path, bytes }: FoundTrace): void {
  removeUnfinished(path, readEnds(bytes));
}

/** The same for the file that an earlier, killed command of the same test has left. */
export function removeLeftOver(place: Place): void {
  const stem = stemOf(unfinished(place));
  if (isOwn(stem, place)) removeUnfinished(`${stem}.msgpack`, savedTrace(`${stem}.msgpack`));
}

function removeUnfinished(path: string, run: TraceEnds | null): void {
  if (run === null) return;
  addToTrace(path, run, () => {
    if (savedTrace(path)?.footer?.savedBy?.isUnfinished !== true) return;
    rmSync(path, { force: true });
    const rules = path.replace(/msgpack$/, 'rules.mjs');
    if (ownFormatOf(rules) === 'code') rmSync(rules, { force: true });
  });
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
  const story = aside(() => replayStory(bytes, failure.subject.catalogue, null, false));
  if (story !== null) tryToSave(withStory(bytes, maskedValue(story)), place);
  return story;
}

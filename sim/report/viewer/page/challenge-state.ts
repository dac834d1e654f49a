/** Moves between a lesson and its challenge. */
import { batch, computed, effect } from '@preact/signals';
import type { Recording } from '../live/request.ts';
import { countOf, exceededLimit, isGoalReached, type Challenge } from '../model/challenge.ts';
import { solvedKey } from '../model/remembered.ts';
import { panes, show, source } from './app-state.ts';
import type { TracePane } from './pane.ts';
import { challenge, moment, restore } from './stage/live-state.ts';
import { remember } from './storage.ts';

/** The learner has time to act before the first timeout. */
const START: Recording = { past: [], nowUs: 0 };

/** The lesson's run while its challenge is shown. */
let hiddenRun: TracePane | undefined;

export const isSolved = computed((): boolean => {
  const [task, shown] = [challenge.value, moment.value];
  if (task === null || shown === null) return false;
  return isGoalReached(task, shown.scene) && exceededLimit(task, shown.past) === null;
});

/** Records a solved challenge for the index of the course. */
effect(() => {
  const id = source.value.lesson?.id;
  if (id !== undefined && isSolved.value) remember(solvedKey(id), '1');
});

/** Starts it, or continues from a recording. Returns the reason if that fails. */
export async function openChallenge(wanted: Challenge, recording = START): Promise<string | null> {
  hiddenRun = panes.value[0] ?? hiddenRun;
  const before = challenge.value;
  challenge.value = wanted;
  const problem = exceededLimit(wanted, recording.past) ?? (await restore(wanted.setup, recording));
  if (problem !== null) challenge.value = before;
  return problem;
}

export function leaveChallenge(): void {
  batch(() => {
    if (challenge.value !== null && hiddenRun !== undefined) show([hiddenRun]);
    challenge.value = null;
  });
}

/** Goes back to just before the latest action, and forgets it. */
export function undo(open: Challenge): void {
  const past = moment.value?.past ?? [];
  const kept = past.findLastIndex((_, i) => countOf(past.slice(0, i)) < countOf(past));
  const undone = past[kept];
  if (undone === undefined) return;
  void openChallenge(open, { past: past.slice(0, kept), nowUs: undone.atUs });
}

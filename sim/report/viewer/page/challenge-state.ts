/** Moves between a lesson and its challenge. */
import { batch } from '@preact/signals';
import type { Recording } from '../live/request.ts';
import { countOf, exceededLimit, type Challenge } from '../model/challenge.ts';
import { panes, show } from './app-state.ts';
import type { TracePane } from './pane.ts';
import { challenge, moment, restore } from './stage/live-state.ts';

/** The learner has time to act before the first timeout. */
const START: Recording = { past: [], nowUs: 0 };

/** The lesson's run while its challenge is shown. */
let hiddenRun: TracePane | undefined;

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

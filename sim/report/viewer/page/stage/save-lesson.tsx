/** Saves the run on the stage as a lesson. */
import type { TracePane } from '../pane.ts';

export function SaveLesson(_props: { pane: TracePane | null }) {
  return null;
}

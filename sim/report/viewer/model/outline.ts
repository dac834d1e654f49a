/** The beats of a new lesson: the steps of a run that are worth a caption. */
import { sentencesAt, type Run } from './sentences.ts';
import type { Store } from './store.ts';

export interface OutlineBeat {
  readonly event: number;
  /** What happens, to remind the teacher. */
  readonly note: string;
}

/** In a run up to this length, such as a shrunk failure, every event gets a beat. */
const SHORT_RUN = 20;
const MOST_BEATS = 100;

export function outlineOf(run: Run): OutlineBeat[] {
  return stepsOf(run.store).map((event) => ({ event, note: sentencesAt(run, event) }));
}

/** Faults, changes of a role, and the end. */
function stepsOf(store: Store): number[] {
  const { first, count, summary } = store;
  if (count <= SHORT_RUN) return Array.from({ length: count - first }, (_, i) => first + i);
  store.scan();
  const roles = summary.spans.flatMap((spans) =>
    spans.filter(({ role }, i) => i > 0 && role !== spans[i - 1]?.role).map(({ index }) => index),
  );
  const steps = new Set([...summary.faults, ...roles, count - 1]);
  return [...steps].toSorted((a, b) => a - b).slice(-MOST_BEATS);
}

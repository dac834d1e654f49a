/** The state of a lesson: the current beat, and how much of the run is revealed. */
import { batch, computed, effect, signal } from '@preact/signals';
import { beatAt, runOf, stepOf } from '../model/lesson.ts';
import type { Attempt, PicturePart, PlayedLesson, RunName } from '../model/lesson.ts';
import { doneKey } from '../model/remembered.ts';
import { active, go, lesson, panes, show } from './app-state.ts';
import type { TracePane } from './pane.ts';
import { remember } from './storage.ts';

/** The index of the current beat (one narrated step). At the end, the number of beats. */
export const beat = signal(0);
/** The learner's choice, from 1. */
export const guess = signal<number | null>(null);
/** At the question, whether its answer is shown. */
export const isAnswered = signal(false);
/** The change that the learner last ran. Its explanation is then shown. */
export const tried = signal<Attempt | null>(null);

/** During the beats, the page hides most controls and the rest of the run. */
export const isNarrating = computed(
  () => lesson.value !== null && beat.value < lesson.value.beats.length,
);
export const isAsking = computed(
  () => active.value === 0 && lesson.value?.beats[beat.value]?.isQuestion === true,
);

/** A fork has left the lesson's run, so its beats do not apply. */
const isTelling = () => isNarrating.value && active.value === 0;

/** The nodes that the current beat highlights. */
export const focused = computed((): ReadonlySet<string> => {
  const current = isTelling() ? lesson.value?.beats[beat.value]?.focus : undefined;
  return new Set(current);
});

export const explainedPart = computed((): PicturePart | undefined =>
  isTelling() ? lesson.value?.beats[beat.value]?.part : undefined,
);

let runs: Readonly<Partial<Record<RunName, TracePane | undefined>>> = {};

/** One of the lesson's own runs, also while a fork or the challenge is shown. */
export const lessonRun = (name: RunName): TracePane | undefined => runs[name];

/** Takes the open traces as the lesson's runs, and shows its first beat. */
export function begin(playing: PlayedLesson): void {
  const [first, restored] = panes.value;
  runs = { first, restored };
  batch(() => {
    lesson.value = playing;
    toBeat(playing, 0);
  });
}

/** Goes to a beat, or to the end, where the whole run is visible. */
export function toBeat(playing: PlayedLesson, to: number): void {
  const run = lessonRun(runOf(playing, to));
  if (run === undefined) return;
  const { beats } = playing;
  const step = stepOf(playing, to);
  batch(() => {
    show([run]);
    beat.value = Math.max(0, Math.min(beats.length, to));
    isAnswered.value = false;
    run.horizon.value = to >= beats.length ? Infinity : Math.max(run.store.first - 1, step);
    go(step);
  });
}

/** Records a finished lesson for the index of the course. */
effect(() => {
  const playing = lesson.value;
  if (playing !== null && !isNarrating.value) remember(doneKey(playing.id), '1');
});

/** When the learner steps through the run manually, show the beat of that step. */
effect(() => {
  const step = panes.value[0]?.step.value;
  const playing = lesson.value;
  const at = beat.peek();
  if (playing === null || step === undefined || !isNarrating.peek()) return;
  if (active.value !== 0) return;
  if (stepOf(playing, at) !== step) beat.value = beatAt(playing, step, runOf(playing, at));
});

/** The reading time for a step during playback; null if playback should stop there. */
export function readingMs(step: number): number | null {
  const current = isTelling() ? lesson.value?.beats[beat.value] : undefined;
  if (current === undefined || current.event !== step) return 0;
  const stops = lesson.value?.beats.some(
    ({ event, run, pause }) => pause && event === step && run === current.run,
  );
  return stops ? null : 1000 + 50 * current.say.length;
}

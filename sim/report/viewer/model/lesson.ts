/** A lesson as the page plays it, with the event of each beat already resolved. */
import type { Challenge } from './challenge.ts';
import type { Place } from './permalink.ts';
import type { Scene } from './scene.ts';

/** A lesson's own run, or the same scenario with its rule restored. */
export type RunName = 'first' | 'restored';

export type PicturePart = 'cluster' | 'logs' | 'lamps';

export type HiddenPart = 'lamps' | 'entries' | 'indexes';

interface PlayedBeat {
  /** The event at which the beat's condition first holds, or null if it never does. */
  readonly event: number | null;
  readonly run: RunName;
  readonly say: string;
  readonly focus: readonly string[];
  /** The part of the picture that it explains. */
  readonly part?: PicturePart;
  readonly pause: boolean;
  /** This beat asks the lesson's question. The stage still shows the previous beat meanwhile. */
  readonly isQuestion?: true;
}

/** A change to the text of a scenario. */
export interface Change {
  /** The text to replace; null if the learner edits the scenario by hand. */
  readonly replace: string | null;
  readonly by: string;
}

/** A change that the learner can try. */
export interface Attempt extends Change {
  readonly say: string;
  /** Shown after the changed scenario has run. */
  readonly shows: string | null;
}

/** What a lesson breaks on purpose. */
export interface Broken {
  /** The rule, as a correct protocol keeps it. Null if the lesson does not state it. */
  readonly rule: string | null;
  /** The descriptions of its mutants. */
  readonly bugs: readonly string[];
}

export interface PlayedLesson {
  readonly id: string;
  readonly title: string;
  readonly level: 'intro' | 'core' | 'deep';
  readonly minutes: number | null;
  readonly broken: Broken | null;
  /** The description of each mutant that its scenario or one of its changes names, by id. */
  readonly bugs: Readonly<Record<string, string>>;
  readonly question: string | null;
  readonly choices: readonly string[];
  /** The correct choice, from 1; 0 if there are no choices. */
  readonly answer: number;
  readonly hint: string | null;
  readonly beats: readonly PlayedBeat[];
  readonly try: readonly Attempt[];
  readonly challenge: Challenge | null;
  /** Whether the message diagram stands beside the ring. */
  readonly diagram: boolean;
  readonly hide: readonly HiddenPart[];
  readonly source: readonly string[];
}

/** The scenario for the learner to edit, without the lesson and `shows`: both give the outcome. */
export function withoutLesson(text: string): string {
  return text
    .replace(/^# yaml-language-server.*\n/, '')
    .replace(/^lesson:\n(?:[ #].*\n|\n)*/m, '')
    .replace(/^shows: \[[^\]]*\]\n/m, '');
}

/** Applies the change. Returns null if the scenario does not contain the text to replace. */
export function applyChange(text: string, { replace, by }: Change): string | null {
  const alone = withoutLesson(text);
  if (replace === null || !alone.includes(replace)) return null;
  return alone.replace(replace, () => by);
}

/** The run that a beat shows. The end of a lesson shows the run of its last beat. */
export function runOf({ beats }: PlayedLesson, beat: number): RunName {
  return beats[Math.min(beat, beats.length - 1)]?.run ?? 'first';
}

/** The first beat of the latest event that has one, up to a step; before that, the run's first. */
export function beatAt({ beats }: PlayedLesson, step: number, run: RunName = 'first'): number {
  const own = beats.filter((beat) => beat.run === run);
  const latest = own.findLast(({ event }) => event !== null && event <= step) ?? own[0];
  return Math.max(
    0,
    beats.findIndex((beat) => beat.run === run && beat.event === latest?.event),
  );
}

/** The step that a beat shows: its event, or that of an earlier beat if it has none. */
export function stepOf({ beats }: PlayedLesson, beat: number): number {
  for (let i = Math.min(beat, beats.length - 1); i >= 0; i--) {
    const event = beats[i]?.event ?? null;
    if (event !== null) return event;
  }
  return -1;
}

/**
 * The beat that a link opens. A lesson may have gained or lost beats since the link was made, while
 * its events stay. So the step decides, and the beat's number only chooses the run and breaks ties.
 */
export function linkedBeat(
  lesson: PlayedLesson,
  { beat, step }: Place,
  hasStep: (run: RunName, step: number) => boolean,
): number | null {
  const named = (beat ?? 1) - 1;
  const end = lesson.beats.length;
  if (named < 0) return null;
  if (step === undefined) return named <= end ? named : null;
  const run = [runOf(lesson, named), 'first' as const].find((one) => hasStep(one, step));
  if (run === undefined) return null;
  const fits = run === runOf(lesson, named) && (named >= end || stepOf(lesson, named) === step);
  return fits ? Math.min(named, end) : beatAt(lesson, step, run);
}

/** The scene without what the lesson hides. Lamps appear with their beat, or when one is red. */
export function sceneAtBeat({ hide, beats }: PlayedLesson, beat: number, scene: Scene): Scene {
  const isExplained = beats.slice(0, beat + 1).some(({ part }) => part === 'lamps');
  const hasLamps = !hide.includes('lamps') || isExplained || scene.violation !== null;
  return {
    ...scene,
    ...(hide.includes('entries') && {
      columns: [],
      nodes: scene.nodes.map((node) => ({ ...node, cells: new Map() })),
    }),
    lamps: hasLamps ? scene.lamps : [],
    progress: hide.includes('indexes') ? [] : scene.progress,
  };
}

/** A lesson as the page plays it: its moments are bound to events of the run beforehand. */

interface PlayedBeat {
  /** The event at which its condition first holds; null: it never does. */
  readonly event: number | null;
  readonly say: string;
  readonly focus: readonly string[];
  readonly pause: boolean;
}

/** Something to change in the scenario. */
export interface Attempt {
  readonly say: string;
  /** The words that are replaced; null: the learner does it by hand. */
  readonly replace: string | null;
  readonly by: string;
  /** Said when it has run. */
  readonly shows: string | null;
}

export interface PlayedLesson {
  readonly id: string;
  readonly title: string;
  readonly level: 'intro' | 'core' | 'deep';
  readonly minutes: number | null;
  readonly question: string | null;
  readonly choices: readonly string[];
  /** From 1; 0: there is nothing to choose. */
  readonly answer: number;
  readonly hint: string | null;
  readonly beats: readonly PlayedBeat[];
  readonly try: readonly Attempt[];
  readonly source: readonly string[];
}

/** The scenario as a learner edits it: without the lesson, which says how it ends. */
export function scenarioAlone(text: string): string {
  return text.replace(/^# yaml-language-server.*\n/, '').replace(/^lesson:\n(?:[ #].*\n|\n)*/m, '');
}

/** The scenario with the change made; null when it has no such words. */
export function attempted(text: string, { replace, by }: Attempt): string | null {
  const alone = scenarioAlone(text);
  if (replace === null || !alone.includes(replace)) return null;
  return alone.replace(replace, () => by);
}

/** The last beat whose moment has come at a step; 0 before the first. */
export function beatAt({ beats }: PlayedLesson, step: number): number {
  return Math.max(
    0,
    beats.findLastIndex(({ event }) => event !== null && event <= step),
  );
}

/** The step that a beat shows: its event, or the beat before it when it never comes. */
export function stepOf({ beats }: PlayedLesson, beat: number): number {
  for (let i = Math.min(beat, beats.length - 1); i >= 0; i--) {
    const event = beats[i]?.event ?? null;
    if (event !== null) return event;
  }
  return -1;
}

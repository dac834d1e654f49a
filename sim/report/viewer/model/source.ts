/** The data that a page shows. It is embedded by the command line or fetched from the server. */
import type { StoryLine as ToldLine } from '../../../trace/index.ts';
import type { PlayedLesson } from './lesson.ts';

export interface PageTrace {
  /** The file's name without folders. */
  readonly name: string;
  /** Base64 of the gzipped bytes; absent if the page fetches the trace from a server. */
  readonly data?: string;
  /** The checksums were verified when the trace was embedded. */
  readonly isChecked?: boolean;
  /** The damage in the file after the part that the page holds. */
  readonly problem?: string;
  /** The trace's URL on the server. */
  readonly url?: string;
}

/** A line of the story that the terminal prints. */
export interface StoryLine extends ToldLine {
  /** It qualifies the failure, so the page shows it at once. */
  readonly isWarning?: true;
}

export interface LessonLink {
  readonly title: string;
  readonly href: string;
}

/** Where a lesson stands in its course. */
export interface CoursePlace {
  /** The URL of the list of lessons. */
  readonly index: string;
  /** From 1. Null for the live cluster at the end of a chapter. */
  readonly number: number | null;
  readonly count: number;
  readonly previous: LessonLink | null;
  readonly next: LessonLink | null;
  /** The URL of the live cluster that follows this lesson. */
  readonly live?: string;
}

export interface PageSource {
  /** A lesson's second trace is its run with the rule restored. */
  readonly traces: readonly PageTrace[];
  /** The story of the first trace. A served page fetches it from `story`. */
  readonly story?: readonly StoryLine[] | null;
  /** The command that runs the first trace again. */
  readonly replay?: string;
  /** The URL of the server-sent events that announce changed files. */
  readonly events?: string;
  /** The page runs a live cluster of this protocol, or of the module in `own`. */
  readonly live?: string;
  /** The secret with which the page may ask its server to fork a run of programs. */
  readonly forkToken?: string;
  readonly lesson?: PlayedLesson;
  /** A script with the user's own protocol (sim/report/viewer/own-script.ts): forks need it. */
  readonly own?: string;
  readonly course?: CoursePlace;
}

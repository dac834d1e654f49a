/** What a page is given to show: written into it by the command line, or asked of its server. */
import type { PlayedLesson } from './lesson.ts';

export interface PageTrace {
  /** The file's name without folders. */
  readonly name: string;
  /** Base64 of the gzipped bytes; absent in a page that asks its server. */
  readonly data?: string;
  /** Its checksums were right when it was put into the page. */
  readonly isChecked?: boolean;
  /** What was wrong with the file behind the part that the page holds. */
  readonly problem?: string;
  /** Where the server has it. */
  readonly url?: string;
}

/** A sentence of the story that the terminal tells. */
export interface StoryLine {
  /** Microseconds. */
  readonly at: number;
  /** The index of its event; absent: the last one until then. */
  readonly event?: number;
  readonly text: string;
  readonly details: readonly string[];
  /** Of an SQL statement: the line that issued it, and its `id` in `sql.ts`. */
  readonly place?: string;
  readonly statement?: string;
}

export interface PageSource {
  readonly traces: readonly PageTrace[];
  /** Of the first trace; a page with a server asks for it at `story`. */
  readonly story?: readonly StoryLine[] | null;
  /** The command that runs the first trace again. */
  readonly replay?: string;
  /** Where the server tells of changed files. */
  readonly events?: string;
  readonly lesson?: PlayedLesson;
  /** A script with the user's own protocol (sim/viewer/own-script.ts): forks need it. */
  readonly own?: string;
  /** Other pages, to go back to. */
  readonly index?: string;
  /** The lesson to go on with. */
  readonly next?: { readonly title: string; readonly href: string };
}

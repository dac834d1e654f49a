/** What the Markdown report and the log file have beyond the story. A trace does not store it. */
import type { HostLaunch } from '../../programs/cluster/index.ts';
import type { StoryData } from '../../trace/index.ts';

export type LineKind =
  | 'fault'
  | 'process'
  | 'message'
  | 'connection'
  | 'timer'
  | 'log'
  | 'state'
  | 'disk'
  | 'operation';

export interface TranscriptLine {
  /** In microseconds. */
  readonly at: number;
  /** A `request` is a message between different programs, such as a client and a server. */
  readonly kind: LineKind | 'request';
  /** The node that acts, or '' if there is none. */
  readonly node: string;
  readonly text: string;
}

export interface Appendix {
  readonly launches: readonly HostLaunch[];
  /** All that the programs did and printed, in order. */
  readonly transcript: readonly TranscriptLine[];
}

/** Only the story of programs has an appendix. */
export type FullStory = StoryData & { readonly appendix?: Appendix };

export function withoutAppendix({ moments, ending, nodeIds, needs }: FullStory): StoryData {
  return { moments, ending, nodeIds, ...(needs && { needs }) };
}

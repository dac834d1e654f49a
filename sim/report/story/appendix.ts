/** What the Markdown report and the log file have beyond the story. A trace does not store it. */
import type { HostLaunch } from '../../programs/cluster/index.ts';
import type { StoryData } from '../../trace/index.ts';
import { orderNotes } from './order.ts';
import type { Line, Timeline } from './timeline.ts';

export interface TranscriptLine {
  /** In microseconds. */
  readonly at: number;
  /** A `request` is a message between different programs, such as a client and a server. */
  readonly kind: Line['kind'] | 'request';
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

export function withoutAppendix({ moments, ending, nodeIds }: FullStory): StoryData {
  return { moments, ending, nodeIds };
}

/** `programs`: that of each node. */
export function transcriptOf(
  lines: readonly Line[],
  timeline: Timeline,
  programs: readonly string[],
): TranscriptLine[] {
  const sorted = lines.toSorted((a, b) => a.order - b.order);
  const notes = orderNotes(sorted);
  return sorted.map((line) => {
    const { at, kind, nodes } = line;
    const [from = -1, to = -1] = nodes;
    return {
      at,
      kind: kind === 'message' && programs[from] !== programs[to] ? 'request' : kind,
      node: timeline.names[from] ?? '',
      text: timeline.sentence(line) + (notes.get(line) ?? ''),
    };
  });
}

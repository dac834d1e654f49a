/** All lines of a run, for the Markdown report and the log file. */
import type { TranscriptLine } from '../../report/story/index.ts';
import { orderNotes } from './order.ts';
import type { Line, Timeline } from './timeline.ts';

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

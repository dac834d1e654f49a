/** The rows of the page's story. A burst of output, such as a dump of registers, gets one row. */
import type { StoryLine } from './source.ts';

export interface StoryRow extends StoryLine {
  /** The further lines of a burst. */
  readonly folded: readonly string[];
}

const SHORTEST_BURST = 3;

/** Stored stories do not say of which kind a line is, so its beginning must tell. */
const printerOf = (line?: StoryLine): string | undefined =>
  line?.mark === undefined ? /^\S+ logs: /.exec(line?.text ?? '')?.[0] : undefined;

/** The page's heading has the warnings and the violation, so they get no row. */
export function storyRows(lines: readonly StoryLine[]): StoryRow[] {
  const groups: [StoryLine, ...StoryLine[]][] = [];
  for (const line of lines.filter(({ isRecap, isWarning }) => !isRecap && !isWarning)) {
    const last = groups.at(-1);
    if (last && printerOf(line) && printerOf(line) === printerOf(last[0])) last.push(line);
    else groups.push([line]);
  }
  return groups.flatMap((group): StoryRow[] => {
    if (group.length < SHORTEST_BURST) return group.map((line) => ({ ...line, folded: [] }));
    const [first, ...rest] = group;
    const prefix = printerOf(first)?.length;
    const folded = rest.flatMap(({ text, details }) => [text.slice(prefix), ...details]);
    return [{ ...first, folded, events: group.flatMap(({ events = [] }) => events) }];
  });
}

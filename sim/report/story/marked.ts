/** Gives a fact in conflict, or the first wrong step, its own words under the line of its event. */
import type { StoryLine } from '../../trace/index.ts';

export interface Remark {
  readonly event: number;
  /** In microseconds. */
  readonly at: number;
  readonly mark: NonNullable<StoryLine['mark']>;
  readonly text: string;
}

/** If no line has its event, as in a long run, the remark becomes a line. */
export function withRemark(lines: readonly StoryLine[], remark: Remark): StoryLine[] {
  const { event, at, mark, text } = remark;
  const place = lines.findIndex(({ events }) => events?.includes(event));
  const line = lines[place];
  if (line !== undefined) {
    const details = says(line, text) ? line.details : [...line.details, text];
    return lines.with(place, { ...line, mark, details });
  }
  const after = lines.findLastIndex((one) => one.at <= at && one.isRecap !== true);
  return lines.toSpliced(after + 1, 0, { at, event, events: [event], mark, text, details: [] });
}

/** Whether a line has these very words. `term 1` is not said by `term 12`. */
export function says({ text, details }: StoryLine, words: string): boolean {
  return [text, ...details].some((own) => {
    const start = own.indexOf(words);
    return words === '' || (start >= 0 && !/\w/.test(own.charAt(start + words.length)));
  });
}

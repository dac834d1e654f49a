/** Formats a story as text, with times on the left and events on the right. */
import { plainStyle, type Style } from '../support/io/index.ts';
import { capital, type StoryLine, type StoryData } from './story/index.ts';

/** A story with more lines than this is printed without its middle. */
const PAGE = 45;
const HEAD = 30;
/** Source positions are aligned in one column after lines up to this length. */
const ALIGNED = 80;

/** A program's text must not steer the terminal. Line breaks and tabs stay. */
export const printable = (text: string): string =>
  text.replaceAll(/[^\P{Cc}\n\t]|\p{Bidi_Control}/gu, ' ');

/** All lines of the story, for both the terminal and the viewer. */
export function storyLines({ moments, ending, nodeIds }: StoryData): StoryLine[] {
  const all = [...moments, { ...ending, text: `final state: ${ending.text}` }];
  return all.map((moment) => ({ ...moment, text: capital(moment.text, nodeIds) }));
}

export const formatStory = (storyData: StoryData, style: Style): string =>
  formatLines(storyLines(storyData), style);

/** The field `story` of JSON output: the lines as a terminal shows them, without colours. */
export function storyJson(lines: readonly StoryLine[] | null): string[] | null {
  return lines && formatLines(lines, plainStyle()).trimEnd().split('\n');
}

export function formatLines(all: readonly StoryLine[], { paint }: Style): string {
  const width = Math.max(...all.map(({ at }) => time(at).length));
  const placed = all.filter(({ place, text }) => place !== undefined && text.length <= ALIGNED);
  const column = Math.max(0, ...placed.map(({ text }) => text.length));
  const text = ({ at, text: words, details, place }: StoryLine) => {
    const margin = ' '.repeat(width + 4);
    const from =
      place === undefined
        ? ''
        : `${' '.repeat(Math.max(column - words.length, 0))}  ${paint.dim(printable(place))}`;
    const first = `  ${paint.dim(time(at).padStart(width))}  ${printable(words)}${from}`;
    return [first, ...details.map((line) => `${margin}${printable(line)}`)]
      .map((line) => `${line}\n`)
      .join('');
  };
  if (all.length <= PAGE) return all.map(text).join('');
  const left = all.length - PAGE;
  const gap = `  ${' '.repeat(width)}  … ${left} more (-v shows every event)\n`;
  return [...all.slice(0, HEAD).map(text), gap, ...all.slice(HEAD - PAGE).map(text)].join('');
}

function time(us: number): string {
  return `${Math.round(us / 1000)} ms`;
}

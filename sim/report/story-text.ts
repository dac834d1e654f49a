/** Formats a story as text, with times on the left and events on the right. */
import { plainStyle, widthOf, wrapped, type Style } from '../support/io/index.ts';
import { capital, withShortDigests, type StoryLine, type StoryData } from './story/index.ts';

/** The overview of a long run may have any length. Beyond this one, it loses its middle. */
const LONGEST = 70;
const HEAD = 30;
const TAIL = 15;
/** It points at a fact in conflict, and at the first wrong step. */
const MARK = '▶ ';
/** Source positions are aligned in one column after lines up to this length. */
const ALIGNED = 80;

/** A program's text must not steer the terminal. Line breaks and tabs stay. */
export const printable = (text: string): string =>
  text.replaceAll(/[^\P{Cc}\n\t]|\p{Bidi_Control}/gu, ' ');

/** All lines of the story, for both the terminal and the viewer. */
export function storyLines({ moments, ending, nodeIds }: StoryData): StoryLine[] {
  const all = [...moments, { ...ending, text: `final state: ${ending.text}` }];
  return withShortDigests(all).map((line) => ({ ...line, text: capital(line.text, nodeIds) }));
}

export const formatStory = (storyData: StoryData, style: Style): string =>
  formatLines(storyLines(storyData), style);

/** The field `story` of JSON output: the lines as a terminal shows them, without colours. */
export function storyJson(lines: readonly StoryLine[] | null): string[] | null {
  return lines && formatLines(lines, plainStyle()).trimEnd().split('\n');
}

export function formatLines(all: readonly StoryLine[], style: Style): string {
  const { paint } = style;
  const width = Math.max(0, ...all.map(({ at }) => time(at).length));
  const margin = ' '.repeat(width + 4);
  const room = widthOf(style);
  const placed = all.filter(({ place, text }) => place !== undefined && text.length <= ALIGNED);
  const column = room < Infinity ? 0 : Math.max(0, ...placed.map(({ text }) => text.length));
  const rowsOf = ({ at, text, details, place, mark }: StoryLine): string => {
    const gap = ' '.repeat(Math.max(column - text.length, 0));
    const from = place === undefined ? '' : `${gap}  ${paint.dim(printable(place))}`;
    const lead = `  ${paint.dim(time(at).padStart(width))}  ${mark ? paint.warn(MARK) : ''}`;
    const indent = mark ? `${margin}  ` : margin;
    const below = details.map((line) => wrapped(indent, printable(line), room));
    return wrapped(lead, printable(text) + from, room) + below.join('');
  };
  if (all.length <= LONGEST) return all.map(rowsOf).join('');
  const middle = all.slice(HEAD, -TAIL);
  const marked = middle.filter(({ mark }) => mark !== undefined);
  const gap = `${margin}… ${middle.length - marked.length} more (-v shows every event)\n`;
  const end = [...marked, ...all.slice(-TAIL)];
  return [...all.slice(0, HEAD).map(rowsOf), gap, ...end.map(rowsOf)].join('');
}

function time(us: number): string {
  return `${Math.round(us / 1000)} ms`;
}

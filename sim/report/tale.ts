/** A story as text: times on the left, what happened on the right, at most a page. */
import type { StoryLine } from '../viewer/index.ts';
import type { Style } from '../io/index.ts';
import { capital, type Moment, type Tale } from '../story/index.ts';

/** A longer tale loses its middle. */
const PAGE = 45;
const HEAD = 30;

/** All of its sentences, as terminal and page have them. */
export function taleLines({ moments, ending, nodeIds }: Tale): StoryLine[] {
  const all = [...moments, { ...ending, text: `the end: ${ending.text}` }];
  return all.map((moment) => ({ ...moment, text: capital(moment.text, nodeIds) }));
}

export function taleText(tale: Tale, { paint }: Style): string {
  const { head = HEAD } = tale;
  const all = taleLines(tale);
  const width = Math.max(...all.map(({ at }) => time(at).length));
  const text = ({ at, text: words, details }: Moment) => {
    const margin = ' '.repeat(width + 4);
    const first = `  ${paint.dim(time(at).padStart(width))}  ${words}`;
    return [first, ...details.map((line) => `${margin}${line}`)]
      .map((line) => `${line}\n`)
      .join('');
  };
  if (all.length <= PAGE) return all.map(text).join('');
  const left = all.length - PAGE;
  const gap = `  ${' '.repeat(width)}  … ${left} more (-v shows every event)\n`;
  return [...all.slice(0, head).map(text), gap, ...all.slice(head - PAGE).map(text)].join('');
}

function time(us: number): string {
  return `${Math.round(us / 1000)} ms`;
}

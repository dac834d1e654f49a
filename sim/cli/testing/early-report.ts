/** What a command prints about a failure while it is still working. It goes to standard error. */
import type { Violation } from '../../engine/index.ts';
import type { SavedFailure } from '../../pipeline/index.ts';
import { causeText, formatLines, printable, shrinkText, storyLines } from '../../report/index.ts';
import { count, type StoryData } from '../../report/story/index.ts';
import { maskSecrets, plainStyle, type Style } from '../../support/io/index.ts';

/** A run that is not shrunk is long, and the whole report follows. */
const STORY_LINES = 20;
const FACT_LINES = 8;

/** The violation, the end of its story, and its first facts. */
export function unshrunkText(violation: Violation, story: StoryData | null): string {
  const lines = story === null ? [] : storyLines(story);
  const omitted = lines.length - STORY_LINES;
  const cut = omitted > 0 ? `, without its first ${count(omitted, 'line')}` : '';
  const facts = violation.facts.flatMap(({ text }) => printable(text).split('\n'));
  const parts = [
    `${printable(violation.message)}\n`,
    story === null ? '' : `The run as it was found, not shrunk${cut}:\n`,
    formatLines(lines.slice(-STORY_LINES), plainStyle()),
    ...facts.slice(0, FACT_LINES).map((fact) => `  ${fact}\n`),
    '\n',
  ];
  return maskSecrets(parts.join(''));
}

export function shrunkText(saved: SavedFailure, style: Style): string {
  const next = 'Looking for further failures; press Ctrl-C for the report now';
  // Colours are chosen for standard output.
  const plain = { ...style, paint: plainStyle().paint };
  return `${causeText(saved, plain)}${shrinkText(saved)}\n${next}\n\n`;
}

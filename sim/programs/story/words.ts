/** The words of a text that may identify something: an id, a key, a name. */
import type { Violation } from '../../engine/index.ts';
import type { Line } from './timeline.ts';

/** Words of English, of SQL and of assertions, which do not relate a line to a violation. */
const COMMON = new Set(
  `actual and are assert assertionerror but deep equal error expected fails false finally for from
  has have into its not null returned row rows set strictly that the true undefined value values
  was were where with`.split(/\s+/),
);

/**
 * Times, source places and the placeholders of SQL identify nothing. Without the lookbehinds, a
 * long text without spaces would take quadratic time.
 */
const NOISE = /(?<![\d.])[\d.]+ ms\b|(?<!\S)\S+\.[cm]?[jt]sx?:\d+(?::\d+)?|\$\d+|\n +at .*/g;

export function wordsIn(text: string): string[] {
  const words = text.replaceAll(NOISE, ' ').match(/-?[\p{L}\d_]+(?:[-@.][\p{L}\d_]+)*/gu) ?? [];
  const isTelling = (word: string) => /\d|.../.test(word) && !COMMON.has(word.toLowerCase());
  return [...new Set(words.filter(isTelling))];
}

export const wordsOf = ({ quotes }: Line): string[] => wordsIn(quotes.join('\n'));

/** How a message begins: `AppendEntries`, `POST /vote`. */
export const typeOf = (said: string): string => /^(?:[a-z]+ \/)?[a-z_./-]*/i.exec(said)?.[0] ?? '';

/** What a violation names, in its message and its facts. */
export const namedBy = ({ message, facts }: Violation): Set<string> =>
  new Set([message, ...facts.map(({ text }) => text)].flatMap(wordsIn));

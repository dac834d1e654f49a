/** Ranges of a sorted set: by rank, by score or in lexicographic order. */
import { float, integer, options, slice, syntaxError } from '../arguments.ts';
import { ReplyError } from '../reply.ts';
import type { Scored, SortedSet } from './sorted-set.ts';

/** A half-open range of ranks. */
type Part = readonly [from: number, to: number];

/** Converts a score bound (`5`, `(5`, `-inf`) to a rank. */
function scorePlace(set: SortedSet, text: string, isEnd: boolean): number {
  const isOpen = text.startsWith('(');
  const bound = float(isOpen ? text.slice(1) : text, 'ERR min or max is not a float');
  const isIncluded = isEnd === isOpen;
  return set.countWhile(({ score }) => (isIncluded ? score < bound : score <= bound));
}

/** Converts a lexicographic bound (`[a`, `(a`, `-`, `+`) to a rank. All scores must be equal. */
function lexPlace(set: SortedSet, text: string, isEnd: boolean): number {
  if (text === '-') return 0;
  if (text === '+') return set.size;
  const sign = text[0];
  if (sign !== '[' && sign !== '(')
    throw new ReplyError('ERR min or max not valid string range item');
  const bound = text.slice(1);
  const isIncluded = isEnd === (sign === '(');
  return set.countWhile(({ member }) => (isIncluded ? member < bound : member <= bound));
}

export const byScore = (set: SortedSet, min: string, max: string): Part => [
  scorePlace(set, min, false),
  scorePlace(set, max, true),
];

export const byLex = (set: SortedSet, min: string, max: string): Part => [
  lexPlace(set, min, false),
  lexPlace(set, max, true),
];

export const byRank = (set: SortedSet, start: string, end: string): Part =>
  slice(start, end, set.size);

interface Wanted {
  readonly by: 'rank' | 'score' | 'lex';
  readonly isReversed: boolean;
}

/**
 * Parses the options of ZRANGE. `wanted` has those that a name such as ZREVRANGEBYSCORE implies.
 */
export function rangeOptions(words: readonly string[], wanted?: Wanted) {
  const known = { BYSCORE: 0, BYLEX: 0, REV: 0, LIMIT: 2, WITHSCORES: 0 };
  const given = options(words, known);
  const by =
    wanted?.by ??
    (given.BYSCORE !== undefined ? 'score' : given.BYLEX !== undefined ? 'lex' : 'rank');
  if (wanted !== undefined && (given.BYSCORE ?? given.BYLEX ?? given.REV) !== undefined) {
    throw syntaxError();
  }
  if (given.LIMIT !== undefined && by === 'rank') {
    throw new ReplyError(
      'ERR syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX',
    );
  }
  if (given.WITHSCORES !== undefined && by === 'lex') {
    throw new ReplyError('ERR syntax error, WITHSCORES not supported in combination with BYLEX');
  }
  const [offset = 0, count = -1] = (given.LIMIT ?? []).map((text) => integer(text));
  const isReversed = wanted?.isReversed ?? given.REV !== undefined;
  return { by, isReversed, offset, count, withScores: given.WITHSCORES !== undefined };
}

export type Range = ReturnType<typeof rangeOptions>;

/** The members in a range, in the requested order. */
export function membersOf(set: SortedSet, one: string, other: string, range: Range): Scored[] {
  const { by, isReversed, offset, count } = range;
  if (by === 'rank') {
    const ordered = isReversed ? set.ordered.toReversed() : set.ordered;
    return ordered.slice(...byRank(set, one, other));
  }
  const [min, max] = isReversed ? [other, one] : [one, other];
  const part = set.ordered.slice(...(by === 'score' ? byScore : byLex)(set, min, max));
  if (isReversed) part.reverse();
  if (offset < 0) return [];
  return part.slice(offset, count < 0 ? Infinity : offset + count);
}

/**
 * Shortens long lines. It removes what a line has in common with the others of its kind, and keeps
 * what differs, what the violation names, the fields of a message and a WHERE clause.
 */
import type { Line } from './timeline.ts';
import { groupBy } from '../../report/story/index.ts';
import { typeOf, wordsIn } from './words.ts';

/** A longer line loses columns and items that are alike. */
const WIDTH = 160;
/**
 * A longer line also loses other words, and then the middle of what differs, as in a list of a
 * hundred ids.
 */
const WIDEST = 280;
/**
 * The characters at the start, the pieces at the end, and the first differences that always stay.
 */
const [KEPT_START, KEPT_LAST, KEPT_DIFFERENCES] = [32, 2, 6];
const MOST_COMPARED = 50;

/** The order in which pieces are removed. */
const [COLUMN, NESTED, PROSE, DIFFERENT, KEPT] = [0, 1, 2, 3, 4];

interface Piece {
  text: string;
  readonly rank: number;
}

const piecesOf = (text: string): string[] => text.match(/[^\s,]+[\s,]*|[\s,]+/g) ?? [];
const bare = (piece: string) => piece.replace(/[\s,:\]})]+$/, '');
/** Longer than a UUID or a SHA-256 digest. */
const LONG_WORD = /[\w+/%.-]{65,}/g;
/** From WHERE to the parameters. */
const CONDITION = /\bwhere\b.*?(?= \[|$)/gi;
const COLUMNS = /(?<=\b(?:select|returning) \S+ ).*?(?= from\b| \[|$)/gi;

/** The quotes of lines of one kind begin with the same word. */
const kindOf = ({ kind, quotes: [first = ''] }: Line) => `${kind} ${typeOf(first)}`;

/** Returns the text of a line as it is shown. `lines`: all lines of the run. */
export function shortener(
  lines: readonly Line[],
  named: ReadonlySet<string>,
): (line: Line) => string {
  let kinds: Map<string, Line[]> | undefined;
  let longWords: string[] | undefined;
  const shorten = (text: string, quote: string, line: Line): string => {
    if (text.length <= WIDTH) return text;
    kinds ??= groupBy(lines, (one) => [kindOf(one)]);
    longWords ??= [...new Set(lines.flatMap((one) => one.quotes.join().match(LONG_WORD) ?? []))];
    const others = (kinds.get(kindOf(line)) ?? []).filter((one) => one !== line);
    const pieces = ranked(quote, others.slice(-MOST_COMPARED), named, longWords);
    const rest = Math.min(text.length - quote.length, WIDTH / 2);
    for (const rank of [COLUMN, NESTED]) remove(pieces, rank, WIDTH - rest);
    for (const rank of [PROSE, DIFFERENT]) remove(pieces, rank, WIDEST - rest);
    return text.replace(quote, () => pieces.map((piece) => piece.text).join(''));
  };
  return (line) =>
    (line.quotes.length === 0 ? [line.text] : line.quotes)
      .reduce((text, quote) => shorten(text, quote, line), line.text)
      // A program's text must not steer the terminal.
      .replaceAll(/[\p{Cc}\p{Cs}\p{Bidi_Control}\p{Zl}\p{Zp}]/gu, ' ');
}

function ranked(
  text: string,
  others: readonly Line[],
  named: ReadonlySet<string>,
  longWords: readonly string[],
): Piece[] {
  const theirs = others.map((one) => new Set(one.quotes.flatMap(piecesOf).map(bare)));
  const spans = (pattern: RegExp) => {
    const all = [...text.matchAll(pattern)];
    return (at: number) =>
      all.some(({ index, 0: { length } }) => at >= index && at < index + length);
  };
  const [isCondition, isColumn] = [spans(CONDITION), spans(COLUMNS)];
  const isNamed = (part: string) => wordsIn(part).some((word) => named.has(word));
  let [place, depth, differences] = [0, 0, 0];
  return piecesOf(text).map((piece, i, all) => {
    const [at, isNested] = [place, depth > 0];
    place += piece.length;
    depth += piece.replaceAll(/[^[{(]/g, '').length - piece.replaceAll(/[^\]})]/g, '').length;
    if (isCondition(at)) return { text: piece, rank: KEPT };
    const short = piece.replaceAll(LONG_WORD, (word) =>
      isNamed(word) ? word : distinct(word, longWords),
    );
    // Without others, a line is compared with nothing, and only its length counts.
    const isAlike = theirs.length > 0 && theirs.every((one) => one.has(bare(piece)));
    const isEdge = at < KEPT_START || i >= all.length - KEPT_LAST;
    // The last piece of a list stays, or its bracket would be open.
    const isField = isNested ? depth <= 0 : /^[\w$@.:/-]+=|[[{(]/.test(piece);
    const rankOf = () => {
      if (isEdge || isField || isNamed(piece)) return KEPT;
      if (isColumn(at) && (isAlike || theirs.length === 0)) return COLUMN;
      if (isAlike) return isNested ? NESTED : PROSE;
      return theirs.length > 0 && ++differences <= KEPT_DIFFERENCES ? KEPT : DIFFERENT;
    };
    return { text: short, rank: rankOf() };
  });
}

/** The start of a token or digest, and the part in which it differs from the most similar one. */
function distinct(word: string, all: readonly string[]): string {
  let shared = 0;
  for (const other of all) {
    if (other === word || !other.startsWith(word.slice(0, shared))) continue;
    while (shared < word.length && word[shared] === other[shared]) shared++;
  }
  if (shared < 16) return `${word.slice(0, Math.max(8, shared + 2))}…`;
  const end = shared + 6 < word.length ? '…' : '';
  return `${word.slice(0, 8)}…${word.slice(shared - 2, shared + 6)}${end}`;
}

/** Replaces the middle of the longest runs of this rank with `…`, until the line fits. */
function remove(pieces: Piece[], rank: number, width: number): void {
  const lengthOf = (some: readonly Piece[]) => some.reduce((sum, { text }) => sum + text.length, 0);
  const runs: Piece[][] = [[]];
  for (const piece of pieces) {
    if (piece.rank === rank) runs.at(-1)?.push(piece);
    else if (runs.at(-1)?.length !== 0) runs.push([]);
  }
  for (const run of runs.sort((a, b) => lengthOf(b) - lengthOf(a))) {
    const excess = lengthOf(pieces) - width;
    // A short gap would cost the reader more than it saves.
    if (excess <= 0 || lengthOf(run) < 16) return;
    let [from, to] = [run.length >> 1, run.length >> 1];
    for (let saved = 0; saved < Math.max(excess + 2, 16) && to - from < run.length;) {
      const next = from > 0 && from >= run.length - to ? run[--from] : run[to++];
      saved += next?.text.length ?? 0;
    }
    run.slice(from, to).forEach((piece, i) => (piece.text = i === 0 ? '… ' : ''));
  }
}

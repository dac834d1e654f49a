/** Answers a query, for the filter and for `until`. What is not understood gets no answer. */
import { compare, type Compared } from './compare.ts';
import type { Fields } from './fields.ts';
import { parseQuery, textPattern, type Term } from './grammar.ts';
import { kinds, select } from './select.ts';
import { matching, type Matches, type Work } from './work.ts';

export interface Refusal {
  readonly problems: readonly string[];
}

/** The events that match, in order. */
export function* filter(fields: Fields, text: string): Work<Int32Array | Refusal> {
  const found = yield* search(fields, text);
  return 'problems' in found ? found : indexesOf(found.matches);
}

/** The events at which a query becomes true. The name of a kind, such as `leader`, means that. */
export function* stops(fields: Fields, text: string): Work<Int32Array | Refusal> {
  const found = yield* search(fields, kinds.includes(text.trim()) ? `kind:${text}` : text);
  if ('problems' in found) return found;
  const { matches, isLasting } = found;
  return indexesOf(matches).filter((index) => !isLasting || matches[index - 1] !== 1);
}

function indexesOf(matches: Matches): Int32Array {
  const indexes: number[] = [];
  matches.forEach((match, index) => match === 1 && indexes.push(index));
  return Int32Array.from(indexes);
}

/** A row's text may look like terms, as `role: "leader"` and `-ERR` do, and must still find it. */
function* search(fields: Fields, text: string): Work<Compared | Refusal> {
  yield* fields.read();
  const { terms, problems: misread } = parseQuery(text);
  const problems = [...misread];
  const results: Compared[] = [];
  for (const term of terms) {
    const result = yield* matchesOf(fields, term);
    if (typeof result === 'string') problems.push(result);
    else if (term.isNot) results.push({ ...result, matches: result.matches.map((one) => 1 - one) });
    else results.push(result);
  }
  const isUnderstood = problems.length === 0;
  const shown = yield* showing(fields, textPattern(text, { asWords: isUnderstood }));
  const isText = !isUnderstood || terms.some(({ isNot }) => isNot);
  if (isText && shown.includes(1)) return { matches: shown, isLasting: false };
  if (!isUnderstood) return { problems };
  const test = (index: number): boolean =>
    shown[index] === 1 || results.every(({ matches }) => matches[index] === 1);
  const isLasting = results.every((result) => result.isLasting);
  return { matches: yield* matching(fields.store, test), isLasting };
}

function* matchesOf(fields: Fields, term: Term): Work<Compared | string> {
  const { store } = fields;
  switch (term.type) {
    case 'comparison':
      return yield* compare(fields, term);
    case 'selector': {
      const test = select(store, term);
      if (typeof test === 'string') return test;
      return { matches: yield* matching(store, test), isLasting: false };
    }
    case 'pattern':
      return { matches: yield* showing(fields, term.pattern), isLasting: false };
    case 'text': {
      const matches = yield* showing(fields, textPattern(term.text));
      if (term.isNot || matches.includes(1)) return { matches, isLasting: false };
      const hint = kinds.includes(term.text) ? `; did you mean kind:${term.text}?` : '';
      return `no row shows "${term.text}"${hint}`;
    }
  }
}

const showing = ({ store, rows }: Fields, pattern: RegExp): Work<Matches> =>
  matching(store, (index) => pattern.test(rows[index] as string));

/** Parses YAML and maps a path in the data to a line and a column. */
import {
  isAlias,
  isMap,
  isScalar,
  isSeq,
  LineCounter,
  parseDocument,
  visit,
  type Document,
  type Node,
  type Pair,
  type YAMLMap,
} from 'yaml';
import { keepAsTyped } from './as-typed.ts';
import type { Located } from './issues.ts';
import type { Problem } from './problems.ts';
import { printable } from '../../support/values/index.ts';
import { typographyIn } from './typography.ts';
import { withLessonAdvice, withSyntaxAdvice } from './unquoted.ts';
import { unwrap } from './unwrap.ts';
import { firstTooDeep, firstInvalidCharacter, PARSABLE } from './unparsable.ts';

/** The maximum length of a scenario, in characters. */
export const LONGEST_TEXT = 4_000_000;

export interface Source {
  /** The data as plain values, or undefined if the text cannot be parsed. */
  readonly data: unknown;
  /** The text has the specification's keys around its fields. `data` does not. */
  readonly isWrapped?: boolean;
  /** Problems of the text itself: syntax, duplicate keys, tabs, aliases without anchors. */
  readonly problems: readonly Problem[];
  /** Resolves a problem's path to a line and a column. */
  locate(located: Located): Problem;
}

/** Opening a scenario reads its data several times. The syntax tree is too large to cache. */
let last: { readonly text: string; readonly data: unknown } | undefined;

/** Parses any text without throwing. The caller may modify the data. */
export function readSource(text: string, file: string): Source {
  if (last?.text !== text) {
    const parsed = parse(text, file);
    if (parsed.problems.length > 0) return parsed;
    last = { text, data: parsed.data };
  }
  return readValue(last.data, () => text, file);
}

/** Like `readSource`. It needs the value's text only to locate a problem. */
export function readValue(value: unknown, text: () => string, file: string): Source {
  let source: Source | undefined, whole: unknown;
  const parsed = () => (source ??= parse(text(), file));
  try {
    whole = normalise(value, { left: MOST_VALUES }, 0);
  } catch {
    return parsed();
  }
  const { data, wrappers, problems, written } = unwrap(whole);
  return {
    data,
    isWrapped: wrappers.length > 0,
    problems: problems.map((located) => parsed().locate(located)),
    locate: (located) => parsed().locate({ ...located, path: written(located.path) }),
  };
}

function parse(text: string, file: string): Source {
  const lines = text.split(/\r\n|\r|\n/);
  const problem = (line: number, column: number, length: number, message: string): Problem => ({
    file,
    line,
    column,
    length,
    message,
    source: lines[line - 1] ?? '',
  });
  const only = (message: string, line = 1, column = 1): Source => {
    const problems = [problem(line, column, 1, message)];
    return { data: undefined, problems, locate: ({ message: m }) => problem(1, 1, 1, m) };
  };
  if (text.length > LONGEST_TEXT)
    return only(`the text has ${text.length} characters; expected at most ${LONGEST_TEXT}`);
  const junk = firstInvalidCharacter(lines);
  if (junk !== null)
    return only(
      'expected YAML in UTF-8, found a control character or another encoding: ' +
        'is this a YAML file? Then save the file as UTF-8',
      ...junk,
    );
  const tooDeep = firstTooDeep(lines);
  if (tooDeep !== null) return only(`expected at most ${PARSABLE} levels of nesting`, ...tooDeep);

  const counter = new LineCounter();
  let document: Document.Parsed;
  try {
    // The parser's own check for duplicate keys takes quadratic time.
    const options = { prettyErrors: false, merge: false, uniqueKeys: false };
    document = parseDocument(text, { lineCounter: counter, ...options });
  } catch (error) {
    return only(
      `cannot be read as YAML: ${error instanceof Error ? error.message : String(error)}`,
    );
  }
  const at = (from: number, to: number, message: string): Problem => {
    const { line, col } = counter.linePos(Math.min(from, text.length));
    const length = Math.max(1, to - from);
    return problem(Math.max(1, line), Math.max(1, col), length, message);
  };
  const problems = syntaxProblems(document, text, at);
  const data = problems.length > 0 ? undefined : toData(document, at, problems);
  return {
    data,
    problems: problems.map((one) => withSyntaxAdvice(one, lines[one.line - 2])),
    locate(located) {
      const found = locate(document, located, at);
      return located.path[0] === 'lesson' ? withLessonAdvice(found) : found;
    },
  };
}

type At = (from: number, to: number, message: string) => Problem;

function syntaxProblems(document: Document.Parsed, text: string, at: At): Problem[] {
  const problems = typographyIn(document, text).map(([from, message]) => at(from, from, message));
  const reportedLines = new Set(problems.map(({ line }) => line));
  for (const { code, message, pos } of [...document.errors, ...document.warnings]) {
    const problem = at(pos[0], pos[0], syntaxMessage(code, message));
    // One typo causes follow-up errors in the rest of the line, so report only the first.
    if (reportedLines.has(problem.line)) continue;
    reportedLines.add(problem.line);
    problems.push(problem);
    if (code === 'MULTIPLE_DOCS') break;
  }
  visit(document, {
    Map(_key, { items }) {
      const seen = new Set<unknown>();
      for (const { key } of items) {
        if (!isScalar(key)) continue;
        if (seen.has(key.value)) {
          const [from] = rangeOf(key) ?? [0];
          const word = firstKey(text.slice(from, from + 100));
          const message = `duplicate key "${word}": a key may appear only once`;
          const problem = at(from, from, message);
          if (!reportedLines.has(problem.line)) problems.push(problem);
        }
        seen.add(key.value);
      }
    },
  });
  return problems;
}

function syntaxMessage(code: string, message: string): string {
  switch (code) {
    case 'TAB_AS_INDENT':
      return 'expected spaces for indentation, found a tab';
    case 'MULTIPLE_DOCS':
      return 'expected one document in a file, found a second one after ---';
    case 'UNEXPECTED_TOKEN':
      if (message.includes('flow-seq-start')) {
        return (
          'a list cannot follow a word inside { … }: write names of nodes without brackets and ' +
          'commas (leader elected in n3 n4), or put the whole text in quotes'
        );
      }
      return `not valid YAML: ${lower(message)}`;
    default:
      return `not valid YAML: ${lower(message)}`;
  }
}

function firstKey(text: string): string {
  return printable(/^[^:\n]*/.exec(text)?.[0] ?? '').trim();
}

function lower(message: string): string {
  return message.charAt(0).toLowerCase() + message.slice(1);
}

/** Converts the document to plain values. Reports undefined aliases and alias bombs. */
function toData(document: Document.Parsed, at: At, problems: Problem[]): unknown {
  const anchors = new Set<string>();
  const aliases: (readonly [number, number])[] = [];
  visit(document, {
    Node(_key, node) {
      if (isAlias(node)) {
        aliases.push(rangeOf(node) ?? [0, 1]);
        if (anchors.has(node.source)) return;
        const [from, to] = node.range ?? [0, 0];
        problems.push(at(from, to, `there is no anchor &${node.source} before this alias`));
      } else if (node.anchor !== undefined) anchors.add(node.anchor);
    },
    Pair(_key, { key }) {
      if (isScalar(key) && typeof key.value !== 'object') return;
      const [from, to] = rangeOf(key) ?? [0, 0];
      const advice = isMap(key) ? "; a placeholder needs quotes: '{{host}}'" : '';
      problems.push(at(from, to, `expected a word as key${advice}`));
    },
  });
  if (problems.length > 0) return undefined;
  try {
    keepAsTyped(document);
    // The parser's limit also counts harmless aliases, so limit the expanded size instead.
    return normalise(document.toJS({ maxAliasCount: -1 }), { left: MOST_VALUES }, 0);
  } catch (error) {
    const what = error instanceof Error ? error.message : String(error);
    const why =
      aliases.length === 0 ? lower(what) : 'its aliases (*name) expand to too many values';
    const [from, to] = aliases[0] ?? [0, 1];
    problems.push(at(from, to, `cannot be used: ${why}`));
    return undefined;
  }
}

const GROUP = /^(?:leader|followers|minority|majority|any|nodes:.+|region:.+)$/;

/** More than the longest text can have without aliases. */
const MOST_VALUES = LONGEST_TEXT / 2;

/**
 * YAML parses an unquoted {leader} as `{leader: null}`. This turns it back into '{leader}'. `room`
 * counts how many more values are allowed.
 */
function normalise(value: unknown, room: { left: number }, depth: number): unknown {
  if (depth > DEEPEST) throw new Error(`It is nested more than ${DEEPEST} levels deep`);
  if (--room.left < 0) throw new Error(`It has more than ${MOST_VALUES} values`);
  if (Array.isArray(value)) return value.map((item) => normalise(item, room, depth + 1));
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value);
  const [first] = entries;
  if (entries.length === 1 && first?.[1] === null && GROUP.test(first[0])) return `{${first[0]}}`;
  return Object.fromEntries(entries.map(([key, item]) => [key, normalise(item, room, depth + 1)]));
}

const DEEPEST = 30;

/** Locates the value or key at a path, or its closest existing ancestor. */
function locate(document: Document.Parsed, { path, at: which, message }: Located, at: At): Problem {
  let node: unknown = document.contents;
  let range = rangeOf(node);
  for (const [depth, key] of path.entries()) {
    while (isAlias(node)) node = node.resolve(document);
    if (isMap(node)) {
      if (key === MERGE) break;
      const pair = pairsOf(node).get(String(key));
      if (pair === undefined) break;
      const isLast = depth === path.length - 1;
      node = pair.value;
      const keyRange = rangeOf(pair.key);
      const valueRange = rangeOf(node);
      // An empty value has no position of its own.
      const empty = valueRange === null || valueRange[0] === valueRange[1];
      range = (isLast && which === 'key') || empty ? keyRange : valueRange;
    } else if (isSeq(node)) {
      const item = node.items[Number(key)];
      if (item === undefined) break;
      node = item;
      range = rangeOf(item) ?? range;
    } else break;
  }
  // A merge key is the likely cause of any problem of its mapping.
  const merge = isMap(node) ? rangeOf(pairsOf(node).get(MERGE)?.key) : null;
  if (merge !== null) return at(...merge, NO_MERGE_KEYS);
  const [from, to] = range ?? [0, 1];
  return at(from, to, message);
}

const MERGE = '<<';
const NO_MERGE_KEYS =
  'merge keys (<<) are not supported: write the keys out, or use an alias for the whole value';

/** An index of keys, because a large mapping may have a problem at every key. */
const indexes = new WeakMap<YAMLMap, ReadonlyMap<string, Pair>>();

function pairsOf(map: YAMLMap): ReadonlyMap<string, Pair> {
  const named = (pair: Pair) =>
    isScalar(pair.key) ? [[String(pair.key.value), pair] as const] : [];
  const pairs = indexes.get(map) ?? new Map(map.items.flatMap(named));
  indexes.set(map, pairs);
  return pairs;
}

function rangeOf(node: unknown): readonly [number, number] | null {
  const range = (node as Node | null)?.range;
  return range === null || range === undefined ? null : [range[0], range[1]];
}

/** The grammar of the filter and of `until`: a list of terms that must all hold. */

export const queryHelp =
  'n5 → n1 · "text" · /regular expression/ · term>2 · at>=3s · n3.role = leader · ' +
  'n1.log.entries.length > 2 · node:n1,n2 · from:n1 · type:Append · kind:leader,fault,drop · ' +
  'step:10..40 · -heartbeat';

const OPERATORS = ['=', '!=', '<', '<=', '>', '>='] as const;
export type Operator = (typeof OPERATORS)[number];

export interface Comparison {
  readonly type: 'comparison';
  readonly name: string;
  readonly operator: Operator;
  readonly value: string;
}

export interface Selector {
  readonly type: 'selector';
  readonly name: string;
  /** One of them must fit. */
  readonly values: readonly string[];
}

type Condition =
  | Comparison
  | Selector
  | { readonly type: 'text'; readonly text: string }
  | { readonly type: 'pattern'; readonly pattern: RegExp };

export type Term = Condition & { readonly isNot: boolean };

export interface Query {
  readonly terms: readonly Term[];
  readonly problems: readonly string[];
}

const NAME = String.raw`[\p{L}_$](?:[\p{L}\d_$.[\]-]*[\p{L}\d_$\]])?`;
const TOKEN = new RegExp(
  '(?<not>-(?=[^\\s>]))?(?:' +
    [
      String.raw`"(?<quoted>[^"]*)"?`,
      String.raw`/(?<pattern>(?:[^/\\]|\\.)+)/(?!\S)`,
      String.raw`(?<field>${NAME})\s*(?<operator>[=<>!~≠≤≥]+)\s*(?<value>"[^"]*"|\S*)`,
      String.raw`(?<selector>${NAME}):\s*(?<values>\S*)`,
      String.raw`(?<word>\S+)`,
    ].join('|') +
    ')',
  'gu',
);

type Token = Readonly<Partial<Record<string, string>>>;

/** Never throws. Words that follow each other are one text. */
export function parseQuery(text: string): Query {
  const terms: Term[] = [];
  const problems: string[] = [];
  let words: string[] = [];
  const endText = (): void => {
    const joined = words.join(' ');
    words = [];
    if (/^(?:or|not|\|\|?|!)$/i.test(joined)) {
      problems.push(`"${joined}" is no operator; write node:n1,n2, /one|other/ or -term`);
    } else if (!/^(?:|and|&&)$/i.test(joined)) {
      terms.push({ type: 'text', text: joined, isNot: false });
    }
  };
  for (const { groups } of text.matchAll(TOKEN)) {
    const token = groups as Token;
    const isNot = token['not'] !== undefined;
    if (token['word'] !== undefined && !isNot) {
      words.push(token['word']);
      continue;
    }
    endText();
    const condition = conditionOf(token);
    if (typeof condition === 'string') problems.push(condition);
    else terms.push({ ...condition, isNot });
  }
  endText();
  if (terms.length + problems.length === 0) problems.push(`expected a term, such as ${queryHelp}`);
  return { terms, problems };
}

function conditionOf(token: Token): Condition | string {
  const { quoted, pattern, field, operator = '', value = '', selector, values = '', word } = token;
  if (field !== undefined) return comparisonOf(field, operator, value);
  if (selector !== undefined) {
    const list = values.split(/[,|]/);
    if (list.includes('')) return `${selector}:${values} lacks a value`;
    return { type: 'selector', name: selector, values: list };
  }
  if (pattern === undefined) return { type: 'text', text: quoted ?? word ?? '' };
  try {
    return { type: 'pattern', pattern: new RegExp(pattern, 'i') };
  } catch (error) {
    return (error as Error).message;
  }
}

function comparisonOf(name: string, written: string, value: string): Comparison | string {
  const operator = OPERATORS.find((one) => one === (written === '==' ? '=' : written));
  if (operator === undefined) return `unknown operator ${written}; use ${OPERATORS.join(' ')}`;
  if (value === '') return `${name} ${written} lacks a value`;
  return { type: 'comparison', name, operator, value: unquoted(value) };
}

export const unquoted = (text: string): string => text.replace(/^(["'])(.*)\1$/s, '$2');

/** Finds a text in a row, whatever its case and spaces. `->` stands for the arrow. */
export function textPattern(text: string, { asWords = false } = {}): RegExp {
  const wordsOf = (part: string): string =>
    part
      .split(/\s+/)
      .map((text) => RegExp.escape(text))
      .join('\\s+');
  const source = text
    .trim()
    .split(/\s*->\s*/)
    .map(wordsOf)
    .join('\\s*(?:->|→)\\s*');
  // A number does not end at a decimal point. It does at a slash, as in `last=3001/1`.
  return new RegExp(asWords ? `(?<!\\w)${source}(?!\\w|\\.\\d)` : source, 'i');
}

/** Restricts a query to a range of steps. */
export function inSteps(text: string, from: number, to: number): string {
  const others = text.replace(/(?:^|\s+)step:\S+/g, '').trim();
  return `${others} step:${from}..${to}`.trim();
}

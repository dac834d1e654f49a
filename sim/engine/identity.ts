/**
 * The identity of a failure: its invariant and its key. Searches, the shrinker, regression files,
 * campaigns and `known` all compare failures by it. Users commit keys, so a change here is a break.
 */
import type { Finding } from './monitor.ts';

type Keyed = Pick<Finding, 'key' | 'witness' | 'message'>;
type Identified = Keyed & { readonly invariant: string };

export function failureKey({ key, witness, message }: Keyed): string {
  return key ?? withoutValues(typeof witness === 'string' ? witness : message);
}

/** A shrink of a protocol gives the requests of `c1` to the client `script`, so both are values. */
export function protocolKey(failure: Keyed): string {
  return failureKey({ ...failure, message: failure.message.replaceAll(/\bscript\b/g, '#') });
}

/** `raft/leader-completeness (missing)` */
export function failureId(failure: Identified): string {
  return `${failure.invariant} (${failureKey(failure)})`;
}

/** In the key of a crash, these words come before the emitter. */
export const NO_LISTENER = 'no error listener on the';

/** In the key of a crash, these words come before the code that lacks a `catch`. */
export const NO_CATCH = 'unhandled rejection';

const BETWEEN_PARTS = '; ';

/** A key that tells apart the failures that share `key`, as in `returned false; never true`. */
export function narrowedKey(key: string, parts: readonly string[]): string {
  return [key, ...parts].join(BETWEEN_PARTS);
}

export function isNarrowedFrom(key: string, wide: string | undefined): boolean {
  return wide !== undefined && key.startsWith(wide + BETWEEN_PARTS);
}

/** What regression files and journals have in place of an identity, up to version 0.5.0. */
export function legacyKindOf({ invariant, witness }: Identified): string {
  return invariant + (typeof witness === 'string' ? ` (${witness.replaceAll(/\d+/g, '#')})` : '');
}

const LONGEST_LINE = 4000;
const LONGEST_KEY = 200;
const DEEPEST_LIST = 4;

/** Not `[ERROR]` or `[ERR_ASSERTION]`. */
const INNERMOST_LIST = /\[(?![A-Z_]{3,}\])[^[\]]*\]/g;
/** After these words, a quoted word names a part of the code or of a schema. */
const BEFORE_NAME = 'reading|setting|attribute|property|module|constraint|relation|column|table';
/** One quoted word. A quoted phrase is usually another message. */
const QUOTED_WORD = new RegExp(
  String.raw`(?<!\w|\b(?:${BEFORE_NAME}) )(['"])[^\s'"]*\1(?![\w:])`,
  'g',
);
const WORD = /[^\s'"()[\]{},;]+/g;
/** These numbers say what went wrong. */
const BEFORE_CODE = /\b(?:code|status|HTTP|signal):? $/;
const LONGEST_BEFORE_CODE = 9;
/** The wording of `JSON.parse` depends on the damaged bytes, and on the version of Node. */
const JSON_ERROR =
  /\b(?:Unexpected|Expected|Unterminated|Bad) .*(?:JSON (?:at .*|input)|not valid JSON)/;
/** Such as a vector clock. */
const MAP_OF_VALUES = /\{[#"':, ]*\}/g;
const UNIT = /# (?:ms|s|min)\b/g;
const SERIES = /#(?:(?:, ?| and | )#)+(?: more)?/g;
/** The rows that an assertion lists become fewer in a shrink. */
const REPEATED_ROW = /(\{[^{}]*\})(?:, ?\1)*(?: and # more)?/g;

/** The first line of a text, with `#` for all that differs between runs with the same failure. */
export function withoutValues(text: string): string {
  let line = cutAtWord(text.trim().split('\n', 1).join(''), LONGEST_LINE);
  for (let depth = 0; depth < DEEPEST_LIST; depth++) line = line.replaceAll(INNERMOST_LIST, '#');
  const plain = line
    .replaceAll(/[\s\p{Cc}]+/gu, ' ')
    .replace(JSON_ERROR, 'invalid JSON')
    .replaceAll(QUOTED_WORD, '#')
    .replaceAll(WORD, wordWithoutValue)
    .replaceAll(MAP_OF_VALUES, '#')
    .replaceAll(UNIT, '#')
    .replaceAll(REPEATED_ROW, '$1')
    .replaceAll(SERIES, '#');
  return cutAtWord(plain, LONGEST_KEY).trim() || '#';
}

/** A word with a digit goes as a whole, because a part of a secret could no longer be masked. */
function wordWithoutValue(word: string, at: number, line: string): string {
  if (!/\d/.test(word)) return word;
  const before = line.slice(Math.max(0, at - LONGEST_BEFORE_CODE), at);
  if (/^\d{1,3}[:.]?$/.test(word) && BEFORE_CODE.test(before)) return word;
  const ending = /[:.]$/.exec(word)?.[0] ?? '';
  const value = word.slice(0, word.length - ending.length);
  const parts = value.startsWith('/') ? value.split(/(?<=[/?])|(?=[/?])/) : [value];
  return parts.map((part) => (/\d/.test(part) ? '#' : part)).join('') + ending;
}

function cutAtWord(text: string, length: number): string {
  const end = text.indexOf(' ', length);
  return end < 0 ? text : text.slice(0, end);
}

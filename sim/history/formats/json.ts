/** Reads JSON values with their line numbers, and without rounding numbers. */
import type { Value } from '../index.ts';
import { exactNumber } from './numbers.ts';
import { DEEPEST, type Problem, isFull } from './problem.ts';
import { formatHint } from './format-hints.ts';

type Visit = (line: number, value: unknown) => void;

/**
 * Calls `visit` with each member of a top-level array, or else with the value of each line. Stops
 * when there are too many problems.
 */
export function eachJson(text: string, problems: Problem[], visit: Visit): void {
  if (/^\s*\[/.test(text)) {
    eachMember(text, problems, visit);
    return;
  }
  let line = 1;
  for (let from = 0; from < text.length && !isFull(problems); line += 1) {
    const next = text.indexOf('\n', from);
    const end = next < 0 ? text.length : next;
    const found = text.slice(from, end);
    from = end + 1;
    if (found.trim() !== '') read(found, line, problems, visit);
  }
}

function read(text: string, line: number, problems: Problem[], visit: Visit): void {
  if (isTooDeep(text)) {
    const message = `expected at most ${DEEPEST} levels of nesting`;
    problems.push({ line, message });
    return;
  }
  let value: unknown;
  try {
    value = parseLeniently(text);
  } catch {
    problems.push({ line, message: `expected one JSON object here${formatHint(text)}` });
    return;
  }
  visit(line, value);
}

/** Accepts trailing commas. */
function parseLeniently(text: string): unknown {
  try {
    return parseExactly(text);
  } catch {
    return parseExactly(text.replace(/("[^"\\]*(?:\\.[^"\\]*)*"?)|,(?=\s*(?:[}\]]|$))/gs, '$1'));
  }
}

const [quote, backslash, comma, newline] = ['"', '\\', ',', '\n'].map((c) => c.charCodeAt(0));
const opening = new Set(['[', '{'].map((c) => c.charCodeAt(0)));
const closing = new Set([']', '}'].map((c) => c.charCodeAt(0)));

/** Finds the members of an array by its brackets and commas alone. */
function eachMember(text: string, problems: Problem[], visit: Visit): void {
  let line = 1;
  let depth = 0;
  let from = text.indexOf('[') + 1;
  const flush = (end: number): void => {
    const member = text.slice(from, end);
    const blank = /^\s*/.exec(member)?.[0] ?? '';
    const inner = member.slice(blank.length);
    if (inner !== '') read(inner, line + countLines(blank), problems, visit);
    line += countLines(member);
    from = end + 1;
  };
  line += countLines(text.slice(0, from));
  for (let at = from - 1; at < text.length && !isFull(problems); at += 1) {
    const code = text.charCodeAt(at);
    if (code === quote) at = endOfString(text, at);
    else if (opening.has(code)) depth += 1;
    else if (code === comma && depth === 1) flush(at);
    else if (closing.has(code)) {
      depth -= 1;
      if (depth > 0) continue;
      flush(at);
      if (text.slice(from).trim() === '') return;
      problems.push({ line, message: 'expected nothing after the ] that ends the history' });
      return;
    }
  }
  if (!isFull(problems)) problems.push({ line, message: 'expected a ] to end the history' });
}

function countLines(text: string): number {
  let lines = 0;
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) lines += 1;
  return lines;
}

/** The position of the quote that ends a string, or the end of the text. */
function endOfString(text: string, start: number): number {
  for (let at = start + 1; at < text.length; at += 1) {
    const code = text.charCodeAt(at);
    if (code === quote || code === newline) return at;
    if (code === backslash) at += 1;
  }
  return text.length;
}

/** Counts brackets before parsing, because deep nesting could overflow the parser's stack. */
function isTooDeep(text: string): boolean {
  if (text.length <= DEEPEST) return false;
  let depth = 0;
  for (let at = 0; at < text.length; at += 1) {
    const code = text.charCodeAt(at);
    if (code === quote) at = endOfString(text, at);
    else if (closing.has(code)) depth -= 1;
    else if (opening.has(code)) {
      depth += 1;
      if (depth > DEEPEST) return true;
    }
  }
  return false;
}

const tokens = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?/gs;

/** Like JSON.parse, but keeps the exact value of numbers that a double would round. */
export function parseExactly(text: string): unknown {
  if (!/[\d.]{16}|\d[eE][+-]?\d/.test(text)) return JSON.parse(text);
  let mark = '#exact';
  while (text.includes(mark)) mark += '#';
  const aside: Value[] = [];
  const marked = text.replace(tokens, (token) => {
    const value = token.startsWith('"') ? 0 : exactNumber(token);
    if (typeof value === 'number') return token;
    aside.push(value);
    return `{"${mark}":${aside.length - 1}}`;
  });
  if (aside.length === 0) return JSON.parse(text);
  return JSON.parse(marked, (_name, value: unknown) => {
    const isMarked = typeof value === 'object' && value !== null && mark in value;
    return isMarked ? aside[(value as Record<string, number>)[mark] ?? -1] : value;
  });
}

/** Recognizes a sentence that YAML reads as syntax, such as `say: Note: n1 is down`. */
import type { Problem } from './problems.ts';

const VALUE = /^[\s-]*(?:name|title|question|hint|say|shows|replace|by|message): +(\S.*)/;
const ITEM = /^\s*- +([^\s[{].*)/;
/** A text that is all between quotes, or the header of a block, is written correctly. */
const QUOTED = /^(?:"[^"]*"|'[^']*'|[>|][+-]?)\s*(?:#.*)?$/;
const BEGINS_WITH_SYNTAX = /^(?:["'*&![{>|`@%]|[-?] )/;
const HAS_COLON = /:(?: |$)/;
/** The comment takes the end of the list, so the parser complains in the next line. */
const CUT_LIST = /^\s*choices: +\[[^\]]* #/;
const NO_TEXT = /^expected text, found (?:a list|a mapping|nothing|\{)/;

function advised(problem: Problem): Problem {
  return { ...problem, message: `${problem.message}; put the text between quotes` };
}

/** Adds the remedy to a problem of syntax, if quotes would help. `before` is the line above it. */
export function withSyntaxAdvice(problem: Problem, before = ''): Problem {
  const { message, source } = problem;
  if (/quotes|straight quote/.test(message)) return problem;
  return needsQuotes(source.trimEnd()) || CUT_LIST.test(before) ? advised(problem) : problem;
}

/** The same for a text of a lesson that YAML has read as a list, a mapping or a comment. */
export function withLessonAdvice(problem: Problem): Problem {
  const isEmpty = /[:-]\s*$/.test(problem.source);
  return NO_TEXT.test(problem.message) && !isEmpty ? advised(problem) : problem;
}

function needsQuotes(line: string): boolean {
  const value = VALUE.exec(line)?.[1];
  const text = value ?? ITEM.exec(line)?.[1];
  if (text === undefined || QUOTED.test(text)) return false;
  return BEGINS_WITH_SYNTAX.test(text) || (value !== undefined && HAS_COLON.test(text));
}

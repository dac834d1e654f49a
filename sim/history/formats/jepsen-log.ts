/**
 * Reads the text files that Jepsen writes next to `history.edn`. `history.txt` has one operation
 * per line: process, type, function, value and error. `jepsen.log` prefixes each with its logger.
 */
import { EdnError, firstEdn } from './edn.ts';
import { readEvents } from './events.ts';
import { isNemesis } from './jepsen.ts';
import type { LogEvent } from './pairing.ts';
import { type Problem, type ReadHistory, isFull } from './problem.ts';
import { valueName } from './values.ts';

/** The old and new names of the operation logger, in console and file form. */
const logger = String.raw`\bjepsen\.(?:util|print)(?::| -)? `;

/** `0 :invoke :write 3`, optionally after the logger. */
export const operationStart = new RegExp(
  String.raw`^(?:.*${logger})?(\S+)\s+:(invoke|ok|fail|info)\s+(?=:|nil)`,
  'm',
);
/** A line that was probably meant to be an operation. */
const looksLikeOne = new RegExp(String.raw`${logger}\S+\s+:`);

export function readJepsenLog(text: string, model?: string): ReadHistory {
  const problems: Problem[] = [];
  const events: LogEvent[] = [];
  const hasLogger = new RegExp(logger).test(text);
  // An error or a report of the nemesis may span several lines.
  let isInError = false;
  let position = 0;
  for (const [index, line] of text.split('\n').entries()) {
    if (isFull(problems)) break;
    const found = operationStart.exec(line);
    if (found !== null) {
      const event = toEvent(index + 1, position++, line.slice(found[0].length), found, problems);
      if (event !== null) events.push(event);
      isInError = event === null || event.error !== undefined;
    } else if (hasLogger ? looksLikeOne.test(line) : !isInError && line.trim() !== '') {
      const message = 'expected PROCESS :invoke|:ok|:fail|:info :FUNCTION VALUE';
      problems.push({ line: index + 1, message });
    }
  }
  return readEvents('jepsen-log', events, problems, model);
}

function toEvent(
  line: number,
  position: number,
  text: string,
  [, process = '', type]: RegExpExecArray,
  problems: Problem[],
): LogEvent | null {
  if (isNemesis(process)) return null;
  try {
    const { values, rest } = firstEdn(text, 2);
    const [f = null, value] = values;
    const error = rest.trim();
    return {
      line,
      position,
      process: process === 'nil' ? null : process,
      type: type as LogEvent['type'],
      f: f === null ? 'txn' : valueName(f).replace(/^:/, ''),
      value,
      key: undefined,
      ...(error === '' ? {} : { error: error.replace(/^:/, '') }),
    };
  } catch (error) {
    if (!(error instanceof EdnError)) throw error;
    problems.push({ line, message: error.message });
    return null;
  }
}

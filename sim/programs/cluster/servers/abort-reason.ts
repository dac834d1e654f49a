/** Finds the reason of an abort in what a server has printed, whatever its runtime or logger. */
import { loggedText } from '../checks/crash-key.ts';

const FATAL = /\b(?:panic(?:ked)?|fatal|assert(?:ion)?|check failed|emerg?|crit(?:ical)?)\b/i;
const FAILURE =
  /\b(?:err(?:or)?|fail\w*|abort\w*|bug|corrupt\w*|invalid|cannot|unable|unexpected|exception)\b/i;
const POSITION = /\w\.(?:c|cc|cpp|cxx|h|hh|hpp|rs|go|zig|py|java|rb|js|ts)(?::| line )\d+/;
/** Frames and advice have words of failure too, but are the same for all reasons. */
const FRAME = /^\s*(?:#\d+ |\d+: |at |@ |File ")/;
const ADVICE = /^\W*(?:please\b|(?:stack ?)?(?:back)?trace\b|Fatal Python error: Aborted)/i;
/** The reason is on the line after these. */
const HEADING = /(?::|\.[a-z]+(?::\d+)+|[=*#!-]{3})\s*$|^\W*\w+\W*$/;
const MOST_HEADINGS = 2;
const LONGEST_REASON = 300;
const LONGEST_LINE = 1000;

const FIRST_LINES = 25;
const LAST_LINES = 10;
const LINES_BEFORE_REASON = 5;

export interface Abort {
  readonly reason: string | undefined;
  /** The output, shortened in the middle. */
  readonly printed: readonly string[];
}

const isStatement = (line: string): boolean => !FRAME.test(line) && !ADVICE.test(line);

/** `ticks`: the lines of each of the last ticks that has printed any. */
export function abortIn(ticks: readonly (readonly string[])[]): Abort {
  const lines = ticks.flat().map((line) => line.slice(0, LONGEST_LINE));
  const lastTickAt = lines.length - (ticks.at(-1)?.length ?? 0);
  const fatalAt = lines.findIndex((line) => isStatement(line) && FATAL.test(line));
  // A server logs many errors that it survives, so these count only in the last tick.
  const failureAt = lines.findIndex(
    (line, i) =>
      i >= lastTickAt && isStatement(line) && (FAILURE.test(line) || POSITION.test(line)),
  );
  for (const at of [fatalAt, failureAt]) {
    const reason = at < 0 ? undefined : reasonFrom(lines.slice(at, at + MOST_HEADINGS + 1));
    if (reason === undefined) continue;
    return { reason, printed: shortened(lines.slice(Math.max(0, at - LINES_BEFORE_REASON))) };
  }
  return { reason: undefined, printed: shortened(lines) };
}

/** A heading without a position, such as "=== PANIC ===", is no reason by itself. */
function reasonFrom(lines: readonly string[]): string | undefined {
  const parts: string[] = [];
  for (const line of lines) {
    if (!isStatement(line)) break;
    const isHeading = HEADING.test(line);
    if (!isHeading || POSITION.test(line)) parts.push(loggedText(line).trim());
    if (!isHeading) break;
  }
  return parts.length === 0 ? undefined : parts.join(' ').slice(0, LONGEST_REASON);
}

function shortened(lines: readonly string[]): readonly string[] {
  const omitted = lines.length - FIRST_LINES - LAST_LINES;
  if (omitted <= 1) return lines;
  return [...lines.slice(0, FIRST_LINES), `… ${omitted} more lines`, ...lines.slice(-LAST_LINES)];
}
